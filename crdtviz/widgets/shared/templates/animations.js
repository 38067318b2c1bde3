// Keep animations that nobody sees from using the processor. Without this script, everything looks the same.
/* exported endOverdueAnimations */

// In a cell that is out of view, Chromium keeps drawing empty frames for an animation whose time is up, such as that of
// a picture or of an editor's cursor. No event tells of an animation that starts there, so the page looks regularly.
const endOverdueAnimations = () => {
  const endThem = () => {
    for (const animation of document.getAnimations()) {
      if (animation.playState == "finished") animation.finish();
    }
  };
  document.crdtvizAnimations ??= setInterval(endThem, 2000);
};
