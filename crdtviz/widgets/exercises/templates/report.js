// JupyterLab does not scroll to a result, so below a long cell nobody would see the verdict and its cause. The page
// stays where it is if the reader has moved on, or has only opened the notebook.
{
  const card = document.currentScript?.previousElementSibling;
  setTimeout(() => {
    const cell = card?.closest(".jp-Cell");
    if (!cell) return;
    const next = cell.nextElementSibling; // where Shift+Enter leads
    const wasRun = cell.matches(".jp-mod-active") || next?.matches(".jp-mod-active");
    const { top, bottom } = cell.getBoundingClientRect();
    if (!wasRun || top >= innerHeight || bottom <= 0) return;
    cell.querySelector(".counterexample ~ * .stage")?.scrollIntoView({ block: "nearest" });
    card.scrollIntoView({ block: "nearest" });
  }, 50);
}
