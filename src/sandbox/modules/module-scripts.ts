// The scripts that load and inspect the user's modules inside the sandbox.
import { decodeValue, encodeValue } from '../value-codec';

/** The name of the error that using a missing import throws. Its message is the import's path. */
export const MISSING_IMPORT = 'MissingImport';

/** Defines `$link`, which takes a list of `[path, moduleFactory(…)]`, runs the first module and returns it. */
export const LINK_SCRIPT = `
globalThis.window = globalThis.self = globalThis.global = globalThis;
globalThis.process = { env: {} };
if (globalThis.console)
  for (const name of ['assert', 'group', 'groupCollapsed', 'groupEnd', 'time', 'timeEnd', 'trace']) console[name] = () => {};
globalThis.$link = (files) => {
  const main = { skipped: [], builtIns: Object.keys(globalThis) };
  const fail = (error) => {
    if (error?.name === '${MISSING_IMPORT}') main.missing ??= error;
    throw error;
  };
  const missingModule = (path) => {
    const use = () => fail(Object.assign(new Error(path), { name: '${MISSING_IMPORT}' }));
    const get = (_, name) => name === '__esModule' || use();
    return new Proxy(function () {}, { get, set: use, has: use, ownKeys: use, apply: use, construct: use });
  };
  const stem = (path) => path.replace(/^[.][/]|[.][cm]?[jt]sx?$/g, '');
  const require = (importer, specifier) => {
    const parts = specifier[0] === '.' ? importer.split('/').slice(0, -1) : [];
    for (const part of specifier.split('/')) {
      if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') {
        if (parts.pop() === '.') parts.push(part);
      } else if (part !== '.' || parts.length === 0) parts.push(part);
    }
    const path = parts.join('/');
    const file = files.find(([name]) => stem(name) === stem(path));
    return file ? (file.module ?? load(file, {})).exports : missingModule(path);
  };
  const load = (file, module) => {
    const [path, { names, factory }] = file;
    const scope = { __proto__: null };
    for (const name of names) scope[name] = undefined;
    file.module = Object.assign(module, { exports: {}, scope, names });
    Object.assign(scope, {
      module,
      exports: module.exports,
      require: (specifier) => require(path, specifier),
      $module: module,
      $importMeta: { env: {} },
      $await: () => fail(new TypeError('the sandbox supports await only inside an async function')),
      $freeze(names) {
        for (const name of names) {
          const { value, get = () => value } = Object.getOwnPropertyDescriptor(scope, name);
          Object.defineProperty(scope, name, { get, set: () => fail(new TypeError(name + ' is a constant')) });
        }
      },
      $skip(error, names, exported) {
        if (error instanceof InternalError) throw error;
        main.skipped.push({ error, isDeferred: names.length + exported.length > 0 });
        const failing = { get: () => fail(error), configurable: true, enumerable: true };
        for (const name of names) Object.defineProperty(scope, name, failing);
        for (const name of exported) Object.defineProperty(module.exports, name, failing);
      },
    });
    module.evaluate = factory(scope).call(module.exports);
    return module;
  };
  const { scope, exports, result } = load(files[0], main);

  // Put the exports in scope, and give the default export a name.
  const isName = (name) => /^[a-z_$][\\w$]*$/i.test(name) && name !== 'default';
  const expose = (name, get) => {
    if (name in scope || name in globalThis || !isName(name)) return false;
    Object.defineProperty(scope, name, { get });
    return main.names.push(name);
  };
  try {
    const keys = Object.keys(exports);
    if (typeof exports !== 'function') for (const key of keys) expose(key, () => exports[key]);
    const isWhole = exports.constructor !== Object || 'isEqual' in exports;
    const value = exports.default ?? (isWhole ? exports : result);
    if (Object(value) === value && !(value instanceof Promise)) {
      main.default = value;
      [value.name ?? '', typeof value === 'function' ? 'merge' : 'handler', 'defaultExport'].some((name) => expose(name, () => value));
    }
  } catch (error) {
    main.skipped.push({ error, isDeferred: true });
  }
  return main;
};`;

/** Stops the clock at `nowMs` and seeds Math.random. It runs after DETERMINISM_PRELUDE, which disables both. */
export const fixedClockScript = (nowMs: number): string => `{
  const now = () => (globalThis.$readsClock = ${nowMs});
  globalThis.Date = new Proxy(Object.assign(Date, { now }), {
    construct: (target, given, actual) => Reflect.construct(target, given.length > 0 ? given : [now()], actual),
  });
  Date.prototype.constructor = Date;
  globalThis.performance = { now: () => 0 };
  let state = 123456789;
  Math.random = () => (state = (state * 48271) % 2147483647) / 2147483647;
}`;

const DUMP_ERROR = `(error) => error instanceof Error ? { name: error.name, message: error.message, stack: error.stack } : error ?? null`;

/** Calls a function in the main module's scope. It is given the tagged JSON of `[source, ...arguments]`. */
export const EVALUATE_SCRIPT = `((encode, decode, dump, stringify, compiled) => (main, given) => {
  const [source, ...args] = given.includes('"$js"') ? decode(JSON.parse(given)) : JSON.parse(given);
  const reply = (outcome) => stringify({ ...outcome, logs: globalThis.$logs?.splice(0), nowMs: globalThis.$readsClock });
  const failure = (error) => {
    if (error instanceof InternalError) throw error;
    return reply({ thrown: dump(main.missing ?? error) });
  };
  // Code that catches the error of a missing import has not run as it would in its own program.
  const success = (value) => (main.missing ? failure() : reply({ value: encode(value) }));
  main.missing = undefined;
  try {
    const value = (compiled[source] ??= main.evaluate(source))(...args);
    return value instanceof Promise ? value.then(success).catch(failure) : success(value);
  } catch (error) {
    return failure(error);
  }
})(${encodeValue}, ${decodeValue}, ${DUMP_ERROR}, JSON.stringify, {})`;

/** Lists the main module's functions and methods, and the errors of the statements that were skipped. */
export const INSPECT_SCRIPT = `(main) => {
  const membersOf = (owner) => Object.entries(Object.getOwnPropertyDescriptors(owner ?? {}))
    .filter(([name, { value }]) => typeof value === 'function' && name !== 'constructor' && /^[a-z_$][\\w$]*$/i.test(name));
  const methodsOf = (owner) => !owner || owner === Object.prototype || owner === Function.prototype
    ? [] : [...membersOf(owner), ...methodsOf(Object.getPrototypeOf(owner))];
  const functions = new Map();
  const visit = (path, value, facts, depth) => {
    const isClass = typeof value === 'function' && (/^class\\b/.test(value) || membersOf(value.prototype).length > 0);
    if (typeof value === 'function' && !isClass && !functions.has(value) && !/\\[native code\\]\\s*}$/.test(depth > 0 ? value : ''))
      functions.set(value, { ...facts, callee: path, source: String(value).slice(0, 20000), isDefault: value === main.default });
    if (Object(value) !== value || value === globalThis || Array.isArray(value) || depth > (isClass ? 1 : 0)) return;

    for (const [name, method] of methodsOf(value))
      visit(path + '.' + name, method.value, { ...facts, isHandler: name === 'resolve' && 'isEqual' in value }, depth + 1);
    for (const [name, method] of isClass ? methodsOf(value.prototype) : [])
      visit('new ' + path + '().' + name, method.value, facts, 2);
  };
  const globals = Object.keys(globalThis).filter((name) => !main.builtIns.includes(name));
  let exported = [];
  try {
    exported = Object.values(Object.getOwnPropertyDescriptors(main.exports)).map(({ value }) => value);
  } catch {} // the module only exports a missing import
  for (const name of [...main.names, ...globals]) {
    try {
      const value = main.evaluate(name);
      visit(name, value, { root: name, isHandler: false, isExported: value === main.default || exported.includes(value) }, 0);
    } catch {} // the name's declaration was skipped
  }
  const skipped = main.skipped.map(({ error, isDeferred }) => ({ thrown: (${DUMP_ERROR})(error), isDeferred }));
  return JSON.stringify({ functions: [...functions.values()], skipped });
}`;
