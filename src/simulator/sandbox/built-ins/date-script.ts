// The sandbox's Date. QuickJS parses fewer formats than V8 and uses the host's time zone, so this script replaces its
// parser and every method that depends on the zone. The result behaves like V8 on a machine that is set to UTC.

/** Matches a date that ends in a time of day without a zone, which JavaScript reads in the machine's time zone. */
export const LOCAL_TIME = /^[ -~]{4,40}[T ]\d\d?:\d\d(:[\d.]{2,12})?( ?[ap]m)? *$/i;

/** Defines `parse`, which returns epoch milliseconds or NaN. It reports a format that it does not know. */
const PARSER = String.raw`
  const MONTHS = 'janfebmaraprmayjunjulaugsepoctnovdec';
  const ZONE_HOURS = { edt: -4, est: -5, cdt: -5, cst: -6, mdt: -6, mst: -7, pdt: -7, pst: -8 };
  const ISO = /^(\d{4}|[+-]\d{6})(?:-(\d\d)(?:-(\d\d))?)?(?:T(\d\d):(\d\d)(?::(\d\d)(?:\.(\d+))?)?(Z|([+-])(\d\d)(?::?(\d\d))?)?)?$/i;
  const TIME = /^(?:,? +(\d\d?):(\d\d)(?::(\d\d)(?:\.(\d{1,9}))?)?(?: +([ap])m)?(?: *(?:([ecmp][sd]t)|(?:z|gmt|utc?)?(?: *([+-])(\d\d)(?::?(\d\d))?)?))?(?: \([^()]*\))?| +(?:gmt|utc))? *$/i;
  const monthOf = (name) => MONTHS.match(/.../g).indexOf(name.slice(0, 3).toLowerCase()) + 1;
  const DAYS = [
    [/^([1-9]\d{3})([-\/])(\d\d?)\2(\d\d?)/, (parts) => [parts[1], parts[3], parts[4]]],
    [/^(\d\d?)\/(\d\d?)\/([1-9]\d{3})/, (parts) => [parts[3], parts[1], parts[2]]],
    [/^([a-z]{3,}) (\d\d?),? ([1-9]\d{3})/i, (parts) => [parts[3], monthOf(parts[1]), parts[2]]],
    [/^(\d\d?) ([a-z]{3,}),? ([1-9]\d{3})/i, (parts) => [parts[3], monthOf(parts[2]), parts[1]]],
  ];

  const toMs = ([year, month = 1, day = 1], [hour = 0, minute = 0, second = 0, fraction = ''], offsetMinutes) => {
    const ms = Number(fraction.padEnd(3, '0').slice(0, 3));
    const isTime = hour < 24 ? minute < 60 && second < 60 : +hour === 24 && +minute + +second + ms === 0;
    if (!isTime || month < 1 || month > 12 || day < 1 || day > 31) return NaN;
    const midnight = new Real(0).setUTCFullYear(year, month - 1, day);
    return new Real(midnight + ((hour * 60 + +minute - offsetMinutes) * 60 + +second) * 1000 + ms).getTime();
  };
  const offsetOf = (sign, hours = 0, minutes = 0) => (sign === '-' ? -1 : 1) * (hours * 60 + +minutes);

  const parseIso = (text) => {
    const parts = ISO.exec(text);
    if (parts === null) return /^\d{4}-\d\d-\d\dT/.test(text) ? NaN : undefined;
    const [sign, hours, minutes] = parts.slice(9);
    // After a T, an offset needs its minutes.
    if (sign && !(hours < 24 && minutes < 60)) return NaN;
    const ms = toMs(parts.slice(1, 4), parts.slice(4, 8), offsetOf(sign, hours, minutes));
    // V8 reads some impossible dates, such as 0000-13, in another order.
    return Number.isNaN(ms) && parts[1] < 1000 ? undefined : ms;
  };
  const parseInformal = (text) => {
    const rest = text.replace(/^ *((mon|tue|wed|thu|fri|sat|sun)[a-z]*,? )?/i, '');
    for (const [pattern, toDay] of DAYS) {
      const day = pattern.exec(rest);
      const time = day && TIME.exec(rest.slice(day[0].length));
      if (!time || toDay(day)[1] === 0) continue;
      const [, hour, minute, second, fraction, half, zone, sign, hours, minutes] = time;
      if (minute > 59 || second > 59 || minutes > 59) return undefined;
      if (half && hour > 12) return NaN;
      const hour24 = half ? (hour % 12) + (/p/i.test(half) ? 12 : 0) : hour;
      const offset = zone ? ZONE_HOURS[zone.toLowerCase()] * 60 : offsetOf(sign, hours, minutes);
      return toMs(toDay(day), [hour24, minute, second, fraction], offset);
    }
    return undefined;
  };
  const parse = (text) => {
    if (${LOCAL_TIME}.test(text)) globalThis.$localTime ??= text;
    const ms = /\d/.test(text) ? (parseIso(text) ?? parseInformal(text)) : NaN;
    if (ms !== undefined) return ms;
    $approximate('the date format of ' + JSON.stringify(text.slice(0, 40)));
    return Real.parse(/(Z|UTC|GMT|[+-]\d\d:?\d\d)\s*$/i.test(text) ? text : text + (/T\d/.test(text) ? 'Z' : ' UTC'));
  };`;

/** `Date.now` fails unless `$nowMs` is set. */
export const DATE_SCRIPT = `{
  const Real = Date;
  ${PARSER}

  const own = Real.prototype;
  for (const part of ['FullYear', 'Month', 'Date', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'])
    for (const verb of ['get', 'set']) own[verb + part] = own[verb + 'UTC' + part];
  const formatter = (format) => function () {
    return Number.isNaN(this.getTime()) ? 'Invalid Date' : format(this.toUTCString().replace(',', '').split(' '));
  };
  const dateText = ([weekday, day, month, year]) => [weekday, month, day, year].join(' ');
  const timeText = (parts) => parts[4] + ' GMT+0000 (Coordinated Universal Time)';
  Object.assign(own, {
    getDay: own.getUTCDay,
    getYear() { return this.getFullYear() - 1900; },
    setYear(year) { return this.setFullYear(year >= 0 && year < 100 ? 1900 + year : year); },
    getTimezoneOffset() { return this.getTime() * 0 + 0; },
    toDateString: formatter(dateText),
    toTimeString: formatter(timeText),
    toString: formatter((parts) => dateText(parts) + ' ' + timeText(parts)),
  });
  for (const name of ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'])
    own[name] = function () { return $approximate(name), this.toUTCString(); };

  const now = () => (globalThis.$readsClock = globalThis.$nowMs ?? $refuse('The clock'));
  const timeOf = (given) => {
    if (given.length !== 1) return given.length === 0 ? now() : Real.UTC(...given);
    const value = given[0] instanceof Real ? given[0].getTime() : given[0];
    const text = Object(value) === value && Object(value.valueOf?.()) === value ? String(value) : value?.valueOf();
    return typeof text === 'string' ? parse(text) : value;
  };
  globalThis.Date = own.constructor = function Date(...given) {
    return new.target ? Reflect.construct(Real, [timeOf(given)], new.target) : new Real(now()).toString();
  };
  Object.assign(Date, { prototype: own, now, UTC: Real.UTC, parse: (text) => parse(String(text)) });
}`;
