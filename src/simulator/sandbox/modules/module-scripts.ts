// The scripts that load and inspect the user's modules inside the sandbox.
import { decodeValue, encodeValue } from '../value-codec';

/** The name of the error that using a missing import throws. Its message is the import's path. */
export const MISSING_IMPORT = 'MissingImport';

/**
 * Defines `$link`, which takes a list of `[path, moduleFactory(…), targets]`, runs the first module and returns it.
 * `targets` maps each import to the index of its file, or to the path that is missing.
 */
export const LINK_SCRIPT = `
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
  const require = (targets, specifier) => {
    const target = Object.hasOwn(targets, specifier) ? targets[specifier] : specifier;
    const file = typeof target === 'number' ? files[target] : files.find(([path]) => path === target);
    return file ? (file.module ?? load(file, {})).exports : missingModule(target);
  };
  const load = (file, module) => {
    const [path, { names, factory }, targets] = file;
    const scope = { __proto__: null };
    for (const name of names) scope[name] = undefined;
    file.module = Object.assign(module, { exports: {}, scope, names });
    Object.assign(scope, {
      module,
      exports: module.exports,
      require: (specifier) => require(targets, specifier),
      $path: path,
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
        // The statement matters only if the call uses it, and then its error is thrown again.
        if (globalThis.$approximated === error?.message) globalThis.$approximated = undefined;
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

/**
 * Defines `$ignoreImport`, which returns a stub that accepts every use. `$ignored` records the calls, and `$findStub`
 * reports a stub in a result, because that result is not the one that the real import gives.
 */
export const IGNORE_SCRIPT = `{
  const paths = new WeakMap();
  const calls = (globalThis.$ignored = []);
  const useValue = (path) => $approximate('a value from the ignored import ' + path);
  const stub = (path, name) => {
    const call = () => {
      if (calls.length < 20 && !calls.some((one) => one.path === path && one.name === name)) calls.push({ path, name });
      return stub(path, name + '()');
    };
    const get = (target, key) => {
      if (key === Symbol.toPrimitive) return () => (useValue(path), '');
      if (key === Symbol.iterator) return () => (useValue(path), [].values());
      if (key === 'prototype') return target.prototype;
      if (key === '__esModule' || key === 'then' || key === 'toJSON' || typeof key === 'symbol') return key === '__esModule' || undefined;
      return key === 'call' || key === 'apply' || (key === 'default' && name === '') ? proxy : stub(path, name ? name + '.' + key : key);
    };
    const construct = (_, __, actual) => (actual === proxy ? call() : Object.create(actual.prototype));
    const ownKeys = (target) => (useValue(path), Reflect.ownKeys(target));
    const proxy = new Proxy(function () {}, { get, ownKeys, apply: call, construct });
    paths.set(proxy, path);
    return proxy;
  };
  globalThis.$ignoreImport = (path) => stub(path, '');
  globalThis.$findStub = (value, seen = new Set()) => {
    if (paths.has(value)) return useValue(paths.get(value));
    if (typeof value !== 'object' || value === null || seen.has(value)) return;
    seen.add(value);
    for (const part of value instanceof Map || value instanceof Set ? value : Object.values(value)) $findStub(part, seen);
  };
}`;

/**
 * Makes `$influence` name an ignored import that may have affected the last call. No trap sees that a stub is compared
 * or tested for truth, so every stub that the code obtains counts, until the code calls it, takes another stub from it
 * or passes it to `$discard`. A call also counts if it may have run a callback or changed its first argument.
 */
export const INFLUENCE_SCRIPT = `{
  const [link, ignoreImport] = [$link, $ignoreImport];
  const stubs = new WeakMap();
  const unspent = new Map();
  let whileLoading;
  const isObject = (value) => Object(value) === value && !stubs.has(value);
  const watch = (stub, path, name) => {
    const derive = (value, key) => (unspent.delete(proxy), obtain(value, path, key));
    const noteEffects = (args) => {
      const mayAct = isObject(args[0]) || args.some((one) => isObject(one) && typeof one === 'function');
      if (mayAct && !/(^|[^a-z])(log|debug|info|warn|error|trace)/i.test(name)) unspent.set({}, path);
    };
    const proxy = new Proxy(stub, {
      get(_, key) {
        const value = stub[key];
        if (key === 'prototype') unspent.delete(proxy); // a class extends it
        if (typeof value !== 'function' || typeof key === 'symbol') return value;
        if (key !== 'call' && key !== 'apply') return derive(value, name + '.' + key);
        return (_this, ...args) => proxy(...(key === 'call' ? args : (args[0] ?? [])));
      },
      apply: (_, __, args) => (noteEffects(args), derive(stub(), name)),
      construct: (_, __, actual) => (actual === proxy ? derive(new stub(), name) : Reflect.construct(stub, [], actual)),
    });
    stubs.set(proxy, [stub, path, name]);
    return proxy;
  };
  const obtain = (stub, path, name) => {
    if (unspent.size > 1000) throw new RangeError('a loop depends on the ignored import ' + path);
    const proxy = watch(stub, path, name);
    unspent.set(proxy, path);
    return proxy;
  };
  globalThis.$ignoreImport = (path) => watch(ignoreImport(path), path, path);
  globalThis.$discard = (value) => (unspent.delete(value), value);

  // A stub in a top-level variable, such as a logger, counts only when a call reads that variable.
  globalThis.$link = (files) => {
    const main = link(files);
    for (const { scope, names } of files.flatMap(({ module }) => module ?? []))
      for (const name of names) {
        try {
          const value = scope[name];
          if (!stubs.has(value)) continue;
          unspent.delete(value);
          const set = (next) => Object.defineProperty(scope, name, { value: next, writable: true });
          Object.defineProperty(scope, name, { get: () => obtain(...stubs.get(value)), set });
        } catch {} // the name's declaration was skipped
      }
    [whileLoading] = unspent.values();
    unspent.clear();
    return main;
  };
  Object.defineProperty(globalThis, '$influence', {
    get() {
      const [path = whileLoading] = unspent.values();
      unspent.clear();
      return path && 'a value from the ignored import ' + path;
    },
  });
}`;

/** Sandbox code that converts the arguments and the result of a call. */
export interface Codec {
  /** A function of the payload and its JSON text, which returns the arguments. */
  readonly decode: string;
  /** A function of the result and the payload, which returns JSON data. */
  readonly encode: string;
}

export const TAGGED_CODEC: Codec = {
  decode: `((decode) => (args, text) => (text.includes('"$js"') ? decode(args) : args))(${decodeValue})`,
  encode: `((encode) => (value) => encode(value))(${encodeValue})`,
};

const DUMP_ERROR = `(error) => error instanceof Error ? { __proto__: null, name: error.name, message: error.message, stack: error.stack } : error ?? null`;

/** Calls a function in the main module's scope. It is given the JSON text of `[source, payload]`. */
export const evaluateScript = ({
  decode,
  encode,
}: Codec): string => `((decode, encode, dump, { parse, stringify }, compiled) => (main, given) => {
  const [source, payload] = parse(given);
  const { $logs, $ignored, $findStub } = globalThis;
  // No prototype: the code may have defined Object.prototype.toJSON.
  const reply = (outcome) => stringify({
    __proto__: null,
    ...outcome,
    logs: $logs?.splice(0),
    ignored: $ignored?.splice(0),
    nowMs: globalThis.$readsClock,
    localTime: globalThis.$localTime,
    unsupported: globalThis.$approximated,
    influence: globalThis.$influence,
  });
  const failure = (error) => {
    const thrown = error instanceof InternalError ? error : (main.missing ?? error);
    if (thrown instanceof InternalError || !(thrown instanceof Error)) throw thrown;
    return reply({ thrown: dump(thrown) });
  };
  // Code that catches the error of a missing import has not run as it would in its own program.
  const success = (value) => (main.missing ? failure() : ($findStub?.(value), reply({ value: encode(value, payload) })));
  main.missing = undefined;
  try {
    const value = (compiled[source] ??= main.evaluate(source))(...decode(payload, given));
    return value instanceof Promise ? value.then(success).catch(failure) : success(value);
  } catch (error) {
    return failure(error);
  }
})(${decode}, ${encode}, ${DUMP_ERROR}, JSON, {})`;

/** Lists the main module's functions and methods, and the errors of the statements that were skipped. */
export const INSPECT_SCRIPT = `(main) => {
  const membersOf = (owner) => Object.entries(Object.getOwnPropertyDescriptors(owner ?? {}))
    .filter(([name, { value }]) => typeof value === 'function' && name !== 'constructor' && /^[a-z_$][\\w$]*$/i.test(name));
  const methodsOf = (owner) => !owner || owner === Object.prototype || owner === Function.prototype
    ? [] : [...membersOf(owner), ...methodsOf(Object.getPrototypeOf(owner))];
  const functions = new Map();
  const visit = (path, value, facts, depth) => {
    const isClass = typeof value === 'function' && (/^class\\b/.test(String(value).slice(0, 6)) || membersOf(value.prototype).length > 0);
    if (typeof value === 'function' && !isClass && !functions.has(value) && !/\\[native code\\]\\s*}$/.test(depth > 0 ? String(value).slice(-30) : ''))
      functions.set(value, { ...facts, callee: path, aliases: [], source: String(value).slice(0, 20000), isDefault: value === main.default });
    functions.get(value)?.aliases.push(path);
    if (Object(value) !== value || value === globalThis || Array.isArray(value) || depth > (isClass ? 1 : 0)) return;

    for (const [name, method] of methodsOf(value))
      visit(path + '.' + name, method.value, { ...facts, isHandler: name === 'resolve' && 'isEqual' in value }, depth + 1);
    for (const [name, method] of isClass ? methodsOf(value.prototype) : [])
      visit('new ' + path + '().' + name, method.value, facts, 2);
  };
  const globals = Object.keys(globalThis).filter((name) => !main.builtIns.includes(name) && name[0] !== '$');
  const exportNames = new Map();
  try {
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(main.exports)))
      exportNames.set(value, [...(exportNames.get(value) ?? []), name]);
    if (!Object.hasOwn(main.exports, '__esModule')) exportNames.set(main.exports, ['default']);
  } catch {} // the module only exports a missing import
  const bindings = [];
  for (const name of [...main.names, ...globals]) {
    try {
      const value = main.evaluate(name);
      const names = exportNames.get(value) ?? [];
      const exportedAs = names.includes(name) ? name : names[0];
      bindings.push({ name, exportedAs });
      visit(name, value, { root: name, isHandler: false, isExported: value === main.default || exportedAs !== undefined }, 0);
    } catch {} // the name's declaration was skipped
  }
  const skipped = main.skipped.map(({ error, isDeferred }) => ({ thrown: (${DUMP_ERROR})(error), isDeferred }));
  return JSON.stringify({ functions: [...functions.values()], bindings, skipped });
}`;
