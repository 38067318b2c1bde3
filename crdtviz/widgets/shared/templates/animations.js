// Keep animations that nobody sees from using the processor. Without this script, everything looks the same.
/* exported endOverdueAnimations */

// In a cell that is out of view, Chromium keeps drawing empty frames for an animation whose time is up, such as that of
// a picture or of an editor's cursor. Calling `finish` stops that, although the state is already "finished".
// An animation that starts in such a cell fires no event, so this checks all animations every two seconds.
const endOverdueAnimations = () => {
  const endThem = () => {
    for (const animation of document.getAnimations()) {
      if (animation.playState == "finished") animation.finish();
    }
  };
  document.crdtvizAnimations ??= setInterval(endThem, 2000);
};
