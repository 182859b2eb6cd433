// Makes the sandbox compare and sort as V8 does.

/**
 * `localeCompare` for English, on ASCII and accented Latin letters (Unicode TS #10 with the CLDR root order): letters
 * decide first, then accents, then case. QuickJS compares code points, which remains the approximation for other text.
 */
export const LOCALE_SCRIPT = String.raw`{
  const ORDER = '\t\n\r _-,;:!?.\'"()[]{}@*/\\&#%\x60^+<=>|~$0123456789abcdefghijklmnopqrstuvwxyz';
  const ACCENTS = '\u0301\u0300\u0306\u0302\u030c\u030a\u0308\u030b\u0303\u0307\u0327\u0328\u0304';
  const KNOWN = new RegExp('^(?:[a-zA-Z][' + ACCENTS + ']?|[\\t\\n\\r -~])*$');
  const LEVELS = { base: [0], accent: [0, 1], case: [0, 2], variant: [0, 1, 2] };

  const weightsOf = (text, isNumeric) => {
    const [letters, accents, cases] = [[], [], []];
    for (const part of text.match(isNumeric ? /\d+|[^]/g : /[^]/g) ?? []) {
      accents.push(ACCENTS.indexOf(part) + 1);
      if (accents.at(-1) > 0) continue;
      const digits = isNumeric && /^0*(\d+)$/.exec(part)?.[1];
      if (digits) letters.push(ORDER.indexOf('0'), digits.length, ...[...digits].map(Number));
      else letters.push(ORDER.indexOf(part.toLowerCase()));
      cases.push(part === part.toLowerCase() ? 0 : 1);
    }
    return [letters, accents, cases];
  };
  const compareWeights = (a, b) => {
    const at = a.findIndex((weight, i) => weight !== b[i]);
    return Math.sign(at < 0 || at >= b.length ? a.length - b.length : a[at] - b[at]);
  };

  const { localeCompare } = String.prototype;
  String.prototype.localeCompare = function (other, locales, options) {
    const texts = [String(this).normalize('NFD'), String(other).normalize('NFD')];
    if (texts[0] === texts[1]) return 0;
    const { numeric, sensitivity = 'variant', ...rest } = options ?? {};
    const isEnglish = /^(en(-[a-z]{2})?)?$/i.test([locales].flat()[0] ?? '');
    if (!isEnglish || Object.keys(rest).length > 0 || !texts.every((text) => KNOWN.test(text))) {
      $approximate('localeCompare with this language, text or option');
      return localeCompare.call(this, other);
    }
    const [a, b] = texts.map((text) => weightsOf(text, numeric));
    return LEVELS[sensitivity].reduce((order, level) => order || compareWeights(a[level], b[level]), 0);
  };

  for (const [{ prototype }, name] of [[Number, 'toLocaleString'], [BigInt, 'toLocaleString'], [String, 'toLocaleLowerCase'], [String, 'toLocaleUpperCase']]) {
    const method = prototype[name];
    prototype[name] = function (locale) {
      if (locale !== undefined || name === 'toLocaleString') $approximate(name);
      return method.call(this);
    };
  }
}`;

/**
 * An inconsistent comparator, such as `(a, b) => a > b`, gives an order that depends on the algorithm. V8 sorts a short
 * array by binary insertion after its first run, and so does this script. It reports such a comparator on a long array.
 */
export const SORT_SCRIPT = `{
  const SHORT = 64;
  const { sort } = Array.prototype;
  const sortShort = (items, compare) => {
    let sorted = 2;
    const isDescending = compare(items[1], items[0]) < 0;
    while (sorted < items.length && compare(items[sorted], items[sorted - 1]) < 0 === isDescending) sorted++;
    if (isDescending) items.unshift(...items.splice(0, sorted).reverse());

    for (; sorted < items.length; sorted++) {
      let low = 0;
      for (let high = sorted; low < high; ) {
        const middle = (low + high) >> 1;
        if (compare(items[sorted], items[middle]) < 0) high = middle;
        else low = middle + 1;
      }
      items.splice(low, 0, ...items.splice(sorted, 1));
    }
    return items;
  };

  Array.prototype.sort = function (compare) {
    if (typeof compare !== 'function' || !(this.length > 1)) return sort.call(this, compare);
    if (Array.isArray(this) && this.length < SHORT && !this.includes(undefined))
      return Object.assign(this, sortShort([...this], compare));

    sort.call(this, compare);
    for (let i = 1; i < this.length && this[i] !== undefined; i++) {
      const order = Math.sign(compare(this[i - 1], this[i]));
      if (order <= 0 && order === -Math.sign(compare(this[i], this[i - 1]))) continue;
      $approximate('sort with an inconsistent comparator');
      break;
    }
    return this;
  };
  Array.prototype.toSorted = function (compare) { return Array.from(this).sort(compare); };
}`;
