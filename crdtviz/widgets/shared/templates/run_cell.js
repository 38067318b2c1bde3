// Let a button in a stored output run its cell, as soon as the notebook has a kernel.
/* global jupyter */
/* exported CellRunner */
const STARTING = "Starting …";
const BY_HAND = "click again, or select this cell and press Ctrl+Enter or ▶.";
const WAITING = `Waiting for the kernel. If it is ready and nothing happens, ${BY_HAND}`;
const NOT_SELECTED = `This cell did not run, because it was no longer selected. To run it, ${BY_HAND}`;
const CHECKS = 3; // how often in a row the kernel has to seem ready, because the toolbar is updated in parts
const NOTE_DELAY = 5000; // in milliseconds

class CellRunner {
  #area;
  #stored;
  #timers = [];
  #observer = new MutationObserver(() => this.#keepInView());

  constructor(area, stored) {
    this.#area = area;
    this.#stored = stored;
  }

  run() {
    this.#stop();
    for (const button of this.#buttons()) button.textContent = STARTING;
    // If the kernel turns out to be late after all, the request was lost, and is sent again.
    let goodChecks = 0;
    const check = () => {
      const mustWait = this.#area.isConnected && jupyter.isKernelComing(this.#area);
      goodChecks = mustWait ? 0 : goodChecks + 1;
      if (goodChecks == CHECKS) this.#send();
    };
    this.#timers = [setInterval(check, 100), setTimeout(() => this.#say(WAITING), NOTE_DELAY)];
    this.#observer.observe(this.#area, {childList: true});
  }

  // A button that runs the cell has its usual label in this attribute.
  #buttons() {
    return this.#area.querySelectorAll("[data-run-label]");
  }

  #send() {
    if (jupyter.isActive(this.#area)) {
      jupyter.runActiveCell(this.#stored);
    } else {
      this.#stop();
      this.#say(NOT_SELECTED);
    }
  }

  #say(text) {
    for (const button of this.#buttons()) {
      button.parentElement.insertAdjacentHTML("beforeend", `<span class=crdtviz-note role=status>${text}</span>`);
    }
  }

  #stop() {
    this.#timers.forEach(timer => clearTimeout(timer));
    for (const note of this.#area.querySelectorAll(".crdtviz-note")) note.remove();
    for (const button of this.#buttons()) button.textContent = button.dataset.runLabel;
  }

  // Running a cell removes its outputs. Until there are new ones, the stored output is put back into the page.
  #keepInView() {
    const box = jupyter.trustedBoxOf(this.#stored);
    const outputs = jupyter.outputsIn(this.#area);
    if (outputs.some(output => output.contains(box))) return; // the cell has not started yet
    if (outputs.length > 0) {
      box.remove();
      this.#observer.disconnect();
      this.#stop();
    } else if (box.parentElement != this.#area) {
      box.style.display = "block";
      this.#area.append(box);
    }
  }
}
