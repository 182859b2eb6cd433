// Undoes what mail and chat programs do to a short link: more percent-encoding, line breaks, and the punctuation of the
// sentence around it.

/** These have a payload, which src/simulator/lab/runs/run-link.ts repairs, or a key. */
const LONG_LINK = /^#(run|own-lesson|assignment|compare|teach)(=|%(25)*3D)/i;
const ENCODED_AGAIN = /^#[\w-]+%(25)*(3D|2F)/i;
/** White space, a soft hyphen or a character of zero width, as the browser encodes it. */
const INVISIBLE = /%(09|0A|0D|20|C2%A[0D]|E2%80%8[B-D]|E2%81%A0|EF%BB%BF)/gi;
const PUNCTUATION = /([.,;:!?)\]'*/]|%(22|29|3E|5D|60|C2%BB|E2%80%(99|9D|A6))){1,8}$/i;
/** Any other field may be a user's text, such as the student "Ann B.", which decides her seed. */
const PLAIN_FIELD = /^(#|(seed|version|hide|allow)=|(?!student|assignment)\w+=(\d+|true|false)\W*$)/;

export function repairShortLink(hash: string): string {
  if (LONG_LINK.test(hash)) return hash;

  let text = hash;
  while (ENCODED_AGAIN.test(text)) text = text.replace(/%(25|26|2B|2F|3D)/gi, decodeURIComponent);

  const repair = (field: string) => field.replace(INVISIBLE, '').replace(/%2F/gi, '/').replace(PUNCTUATION, '');
  return text
    .split(/&(?:amp;)?/)
    .map((field) => (PLAIN_FIELD.test(field) ? repair(field) : field))
    .join('&');
}
