// Reads an HTTP response as curl saves it: with `-i` or `-v`, and with standard error redirected into the same file.

const EOL = String.raw`(?:\r\n|\r(?!\n)|\n)`;

/** Matches the start of a multipart body, an HTTP request or response, or a curl transcript. */
const RESPONSE_START =
  /^\s*(?:--|HTTP\/|[<>*$] |curl |\S{0,8}\s{0,8}%\sTotal\s+%\sReceived|Siblings:|GET \S+ HTTP\/\d)/;
/** Matches Riak's error bodies, which curl saves without their status line unless it is given `-i`. */
const ERROR_PAGE = /^\s*<html><head><title>([45]\d\d [^<]*)<\/title>.*webmachine/;
const NOT_FOUND_BODY = /^\s*not found\s*$/;

const METER_HEADING = new RegExp(String.raw`^.{0,16}%\sTotal\s+%\sReceived.*${EOL}.*Dload\s+Upload.*${EOL}`, 'm');
/** A row has eight numbers, three times and a speed of five characters. Only the last row ends its line. */
const METER_ROW = String.raw`${EOL}[ \d]{2}\d(?: +[\d.]+[kMG]?){7}(?: +[\d-]+:[\d-]{2}:[\d-]{2}){3} [ \d.kMG]{5}`;
/** Matches what `curl -v` logs while it receives a body. Output is buffered, so this can be in the middle of a line. */
const TRANSFER_LOG = new RegExp(
  String.raw`(?:[{}] \[\d+ bytes data\]|\* (?:Connection #\d+ to host|(?:Closing|shutting down) connection|TLSv[\d.]+ \().*)(?:${EOL}|$)`,
  'gi',
);
/** Matches any line before the blank one, so that a damaged header is not taken for the start of the body. */
const HEADER_LINE = String.raw`(?!<?[ \t]*$|[ \t]*[[{]|--|HTTP/).+${EOL}`;
/** Matches a status line, the headers and the blank line. `curl -v` puts `<` before each, and notes between them. */
const HEAD = new RegExp(
  String.raw`^(?:< | *)HTTP/[\d.]+ (\d{3}.*)${EOL}((?:${HEADER_LINE})*)(?:<?[ \t]*(?:${EOL}|$))?`,
  'm',
);

export interface HttpResponse {
  /** The text before the status line, which may show the request. */
  readonly preamble: string;
  /** The code and its reason, such as `404 Object Not Found`. */
  readonly status: string;
  readonly headers: string;
  readonly body: string;
}

const statusOfErrorBody = (text: string): string | undefined =>
  NOT_FOUND_BODY.test(text) ? '404 Object Not Found' : ERROR_PAGE.exec(text)?.[1];

export const startsLikeHttpResponse = (text: string): boolean =>
  RESPONSE_START.test(text) || statusOfErrorBody(text) !== undefined;

export const headerValue = (headers: string, name: string): string | undefined =>
  new RegExp(`^(?:< )?${name}:(.*)`, 'im').exec(headers)?.[1]?.trim();

/** Removes curl's progress meter and its log of the transfer. */
export function withoutCurlProgress(text: string): string {
  const rest = withoutMeter(text);
  return /^< HTTP\//m.test(rest) ? rest.replace(TRANSFER_LOG, '') : rest;
}

function withoutMeter(text: string): string {
  if (!METER_HEADING.test(text)) return text;

  const pieces = text.replace(METER_HEADING, '').split(new RegExp(METER_ROW));
  const afterLastRow = pieces.pop() ?? '';
  return pieces.join('') + afterLastRow.replace(new RegExp(`^${EOL}`), '');
}

/** Skips responses without a body, such as redirects. Returns undefined if the text shows no status. */
export function parseHttpResponse(text: string): HttpResponse | undefined {
  let head = HEAD.exec(text);
  if (head === null) {
    const status = statusOfErrorBody(text);
    return status === undefined ? undefined : { preamble: '', status, headers: '', body: text };
  }

  const preamble = text.slice(0, head.index);
  let body = text;
  for (;;) {
    body = body.slice(head.index + head[0].length);
    const next = HEAD.exec(body);
    if (next?.index !== 0) return { preamble, status: head[1]?.trim() ?? '', headers: head[2] ?? '', body };
    head = next;
  }
}

/** True if the body goes on to another response, as when several commands wrote to one file. */
export const hasFurtherResponse = ({ body }: HttpResponse): boolean =>
  /HTTP\/[\d.]+ \d{3}.*[\r\n]+(?:< )?[\w-]+:/.test(body);
