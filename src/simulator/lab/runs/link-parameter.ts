// Finds the encoded parameter of a link, such as `run=1…`. It is apart from run-link.ts so that the page can recognise a
// link before it loads the decoder.

const MAX_DECODE_PASSES = 3;

/** Returns the format's version and the base64url text, which may be empty. Undefined if there is no such parameter. */
export function findLinkParameter(name: string, address: string): { version: string; encoded: string } | undefined {
  const match = new RegExp(`(?:^|[#&?])${name}=(\\w?)([\\w-]*)`).exec(normalizeLink(address));
  if (match === null) return undefined;

  const [, version = '', encoded = ''] = match;
  return { version, encoded };
}

export const hasLinkParameter = (name: string, address: string): boolean =>
  findLinkParameter(name, address) !== undefined;

/** Undoes the repeated percent-encoding and line wrapping that mail and chat programs add. */
function normalizeLink(address: string): string {
  let text = address;
  for (let i = 0; i < MAX_DECODE_PASSES && text.includes('%'); i++)
    text = text.replace(/%([0-7][0-9a-f])/gi, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)));
  return text.replace(/[\s\u00ad\u200b-\u200d\u2060\ufeff]/g, '');
}
