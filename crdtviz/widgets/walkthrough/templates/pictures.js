// The pictures of a walkthrough, and what the reader has chosen in them: the step, the view and the checkboxes.
/* exported PICTURES, fullScreenIn, shownPlayer, stepsOf, NO_ROOM, noRoomNote, choicesIn, Choices */
const PICTURES = ":is(.crdtviz-walkthrough, .crdtviz-live) .crdtviz";
const OPTIONS = [".views [value=graph]", ".views [value=code]", ".views [name=view]", "[name=legend]", ".more input"];

// The part of an area that fills the screen, or null
const fullScreenIn = area => (area.contains(document.fullscreenElement) ? document.fullscreenElement : null);

// A live picture comes before the stored one, and hides it.
const shownPlayer = area => (fullScreenIn(area) ?? area).querySelector(PICTURES);

const stepsOf = player => [...player.querySelectorAll("[name=step]")];

// A picture has this note if its graphs do not fit. They still count as chosen while it shows the phones instead.
const NO_ROOM = "crdtviz-no-room";
const noRoomNote = player => player.querySelector(`.${NO_ROOM}`);

const isChosen = (player, input) => {
  if (input?.name == "view" && noRoomNote(player)) return input.value == "graph";
  return input?.checked;
};

const choicesIn = player => ({
  step: stepsOf(player).findIndex(step => step.checked),
  options: OPTIONS.map(option => isChosen(player, player.querySelector(option))),
});

// Carries the reader's choices from one picture to the next. `chosen` may come from before the cell ran.
class Choices {
  #keepsStep = true;

  constructor(chosen) {
    this.chosen = chosen;
  }

  remember(player, {keepsStep = this.#keepsStep} = {}) {
    this.chosen = choicesIn(player);
    this.#keepsStep = keepsStep;
  }

  restore(player) {
    if (!this.chosen) return;
    const {step, options} = this.chosen;
    OPTIONS.forEach((option, place) => {
      const input = player.querySelector(option);
      if (input && options[place] !== undefined) input.checked = options[place];
    });
    const chosenStep = stepsOf(player)[step];
    if (this.#keepsStep && chosenStep) chosenStep.checked = true;
  }
}
