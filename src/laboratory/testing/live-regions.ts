// Checks the regions that a screen reader speaks unasked. End-to-end tests send the function's source to the page.

/** A screen reader speaks such a control apart from its sentence, and the parts in any order. */
export function findControlsInLiveRegions(): readonly string[] {
  const regions = ':is([aria-live], [role=status], [role=alert], [role=log], output):not([aria-live=off])';
  const controls = ':is(a[href], button, input, select, textarea, summary, [tabindex="0"])';
  return [...document.querySelectorAll(`${regions} ${controls}`)].map(({ outerHTML }) => outerHTML.slice(-200));
}
