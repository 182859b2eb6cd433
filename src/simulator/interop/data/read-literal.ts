// Reads data written as JSON, as a JavaScript literal or as Node's console prints it. Nothing is evaluated.
// biome-ignore-all lint/style/noRestrictedGlobals: converts given times and does not read the clock
import { LabError } from '#base/lab-error.ts';
import { dateMs, isDate } from '#base/text/date-text.ts';
import { isLongInteger, longNumberNote, quoteLongNumbers } from '#base/text/json-number.ts';
import { parseJsonFile, tryParseJson } from '#base/text/json-text.ts';
import type { Json } from '#store/protocol/value.ts';
import { encodeValue } from '../../sandbox/value-codec';

const MAX_DEPTH = 64;
const SPACE = /(?:\s+|\/\/.*|\/\*[\s\S]*?\*\/)*/y;
const STRING = /"(?:[^"\\\n]+(?=["\\])|\\.)*"|'(?:[^'\\\n]+(?=['\\])|\\.)*'|`(?:[^`\\$]|\$(?!\{)|\\.)*`/sy;
const NUMBER = /[-+]?(?:0x[\da-f]+|(?:\d[\d_]*\.?\d*|\.\d+)(?:e[-+]?\d+)?)/iy;
const NAME = /[\p{ID_Continue}$]+/uy;
const ABBREVIATION = /\[(?:Object\]|Array\]|Map\]|Set\]|Circular|Function|Getter)|\.\.\. \d+ more|…/y;
const CLASS_PREFIX = /\[\w+: null prototype\]|[A-Z][\w$]*(?:\(\d+\))?(?= [{[])/y;
const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  b: '\b',
  f: '\f',
  v: '\v',
  0: '\0',
  '\n': '',
};

const CONSTANTS: readonly (readonly [RegExp, unknown])[] = [
  [/true\b/y, true],
  [/false\b/y, false],
  [/null\b/y, null],
  [/undefined\b/y, undefined],
  [/NaN\b/y, Number.NaN],
  [/Infinity\b/y, Infinity],
  [/-Infinity\b/y, -Infinity],
  [/Invalid Date\b/y, new Date(Number.NaN)],
];

const unquote = (quoted: string): string =>
  quoted
    .slice(1, -1)
    .replace(/\\(x\p{AHex}{2}|u\p{AHex}{4}|u\{(?:10|\p{AHex})?\p{AHex}{1,4}\}|.)/gsu, (_, code: string) => {
      const digits = /^[xu]\{?(\w+)/.exec(code)?.[1];
      return digits === undefined ? (ESCAPES[code] ?? code) : String.fromCodePoint(Number.parseInt(digits, 16));
    });

class LiteralReader {
  #position = 0;
  #depth = 0;

  constructor(
    private readonly text: string,
    private readonly name: string,
    private readonly notes: string[],
  ) {}

  readWhole(): unknown {
    if (this.text.trim() === '') this.#fail('the text is empty');
    if (this.#take(/```/y)) this.#fail('this line is a Markdown code fence: remove it and the closing fence');

    const value = this.#readValue();
    this.#take(/[;,]/y);
    this.#expect(/$/y, 'the end of the value');
    return value;
  }

  #fail(problem: string): never {
    const lines = this.text.slice(0, this.#position).split('\n');
    const column = (lines.at(-1)?.length ?? 0) + 1;
    throw new LabError('bad-json', `Cannot read ${this.name} at line ${lines.length}, column ${column}: ${problem}.`);
  }

  /** Skips spaces and comments, and then consumes the sticky `pattern` if it matches. */
  #take(pattern: RegExp): string | undefined {
    let match: string | undefined;
    for (const next of [SPACE, pattern]) {
      next.lastIndex = this.#position;
      match = next.exec(this.text)?.[0];
      this.#position += match?.length ?? 0;
    }
    return match;
  }

  #expect(pattern: RegExp, what: string): string {
    this.#rejectAbbreviation();
    return this.#take(pattern) ?? this.#fail(`expected ${what}`);
  }

  #rejectAbbreviation(): void {
    if (this.#take(ABBREVIATION))
      this.#fail(
        'the console left this part out. Print it with console.dir(value, { depth: null, maxArrayLength: null })',
      );
  }

  #readList<T>(bracket: string, readItem: () => T): T[] {
    if (++this.#depth > MAX_DEPTH) this.#fail(`brackets are nested more than ${MAX_DEPTH} deep`);

    const end = new RegExp(`\\${bracket}`, 'y');
    const separator = new RegExp(`,|(?=\\${bracket})`, 'y');
    const items: T[] = [];
    while (!this.#take(end)) {
      items.push(readItem());
      this.#expect(separator, `"," or "${bracket}"`);
    }

    this.#depth--;
    return items;
  }

  #readValues(bracket: string): unknown[] {
    return this.#readList(bracket, () => this.#readValue());
  }

  #readValue(): unknown {
    this.#rejectAbbreviation();
    if (this.#take(/Set(?:\(\d+\))? ?\{/y)) return new Set(this.#readValues('}'));
    if (this.#take(/Map(?:\(\d+\))? ?\{/y)) return new Map(this.#readList('}', () => this.#readMapEntry()));
    if (this.#take(/new Date\(/y)) return this.#readDate();
    if (this.#take(/new Set(?:<[^()]*>)?\(/y)) return new Set(this.#readArrayArgument());
    if (this.#take(/new Map(?:<[^()]*>)?\(/y)) {
      const entries = this.#readArrayArgument();
      if (!entries.every(Array.isArray)) this.#fail('a Map takes an array of [key, value] pairs');
      return new Map(entries.map(([key, value]) => [key, value]));
    }

    this.#take(CLASS_PREFIX);
    if (this.#take(/\[/y)) return this.#readValues(']');
    return this.#take(/\{/y) ? this.#readObject() : this.#readScalar();
  }

  #readMapEntry(): [unknown, unknown] {
    const key = this.#readValue();
    this.#expect(/=>/y, '"=>"');
    return [key, this.#readValue()];
  }

  #readArrayArgument(): unknown[] {
    const [items = []] = this.#readValues(')');
    return Array.isArray(items) ? items : this.#fail('a Map or a Set takes an array');
  }

  /** A time without a zone is UTC, as in the sandbox. */
  #readDate(): Date {
    const args = this.#readValues(')');
    const [first] = args;
    if (isDate(first)) return new Date(dateMs(first));
    if (typeof first === 'string' && /^Invalid Date$|Z$|GMT|UTC/.test(first)) return new Date(first);
    if (typeof first !== 'number') this.#fail('give the Date a time such as "2026-03-01T09:00:00Z"');
    return new Date(args.length > 1 ? Date.UTC(first, ...args.slice(1).map(Number)) : first);
  }

  #readObject(): object {
    const fields = new Map<string, unknown>();
    this.#readList('}', () => {
      const quoted = this.#take(STRING);
      const name = quoted === undefined ? this.#expect(NAME, 'a property name') : unquote(quoted);
      if (fields.has(name)) this.#fail(`"${name}" appears twice in one object: remove one`);
      this.#expect(/:/y, '":"');
      fields.set(name, this.#readValue());
    });
    return Object.fromEntries(fields);
  }

  #readScalar(): unknown {
    for (const [pattern, value] of CONSTANTS) if (this.#take(pattern)) return value;

    const time = this.#take(/[-+]?\d{4,6}-\d\d-\d\dT[\d:.]+Z/y);
    if (time !== undefined) return new Date(time);
    const integer = this.#take(/-?\d+n/y);
    if (integer !== undefined) return BigInt(integer.slice(0, -1));

    const digits = this.#take(NUMBER)?.replaceAll('_', '');
    if (digits !== undefined && isLongInteger(digits)) {
      this.notes[0] ??= longNumberNote(digits);
      return digits;
    }
    if (digits !== undefined) return digits.startsWith('-') ? -Number(digits.slice(1)) : Number(digits);

    // The console prints a long string as a sum of its lines.
    let text = unquote(this.#expect(STRING, 'a value. Text needs straight quotes, and code belongs in the call'));
    while (this.#take(/\+/y)) text += unquote(this.#expect(STRING, 'a string'));
    return text;
  }
}

/**
 * Returns tagged JSON. Long integers are read as text, and an empty `notes` then gets a note. Throws LabError
 * `bad-json`, whose message refers to the text as `name`.
 */
export function readLiteral(text: string, name: string, notes: string[] = []): Json {
  if (tryParseJson(text) !== undefined)
    return parseJsonFile(quoteLongNumbers(text, notes), 'bad-json', `Cannot read ${name}`).value as Json;
  return encodeValue(new LiteralReader(text.replaceAll('\r\n', '\n'), name, notes).readWhole());
}
