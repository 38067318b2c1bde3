// Keep animations that nobody sees from using the processor. Without this script, everything looks the same.
/* global jupyter */
/* exported endAnimationsOnTime */

// In a cell that is out of view, Chromium never ends an animation, and keeps drawing empty frames for it.
// From now on, each animation of a picture in the page is ended when its time is up.
const endAnimationsOnTime = () => {
  const endLater = ({target, animationName}) => {
    if (!animationName.startsWith("cz")) return;
    for (const animation of target.getAnimations({subtree: true})) {
      const {endTime} = animation.effect.getComputedTiming();
      setTimeout(() => animation.finish(), endTime);
    }
  };
  const signal = jupyter.takeOver(document, "crdtvizAnimations");
  document.addEventListener("animationstart", endLater, {signal});
};
