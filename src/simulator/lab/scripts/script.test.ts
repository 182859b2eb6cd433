// Tests scripts and their error messages: location, cause and spelling suggestions.
import { describe, expect, it } from 'vitest';
import { create } from '../node-lab';
import { parseScript, runScript, validateScript } from './script';

const withSteps = (...steps: string[]): string => `{\n  "steps": [\n    ${steps.join(',\n    ')}\n  ]\n}`;

describe('an invalid script', () => {
  it.each([
    [withSteps('{ "runfor": 1 }'), "at line 3, column 7: there is no step 'runfor' (did you mean 'runFor'?)."],
    [
      withSteps('{ "checkpoint": 1 }'),
      "line 3, column 7: there is no step 'checkpoint'; a step is one of put, get, del",
    ],
    [
      withSteps('{ "get": "k", "Via": "n1" }'),
      "line 3, column 19: there is no field 'Via' (did you mean 'via'?); get takes",
    ],
    [
      withSteps('{ "kill": "n1", "start": "n2" }'),
      'line 3, column 21: a step must have one action, but this one has kill and start',
    ],
    [withSteps('{ "as": "a" }'), 'line 3, column 5: this step has no action'],
    [withSteps('"kill"'), 'line 3, column 5: a step must be an object, such as {"kill": "n1"}'],
    [withSteps('{ "kill": 1 }'), 'line 3, column 7: kill takes a node.'],
    [withSteps('{ "runFor": "5" }'), 'line 3, column 7: The duration must be a number of lab milliseconds from 0 to'],
    [
      withSteps('{ "get": "k", "client": "a\\nb" }'),
      'line 3, column 19: A client name cannot contain the invisible character U+000A (a line break)',
    ],
    [withSteps('{ "get": "k", "client": "a\\u200db" }'), 'U+200D (a joiner, as in some emoji)'],
    [withSteps('{ "get": "k", "client": "a " }'), 'cannot begin or end with a space'],
    [
      withSteps('{ "put": ["k"] }'),
      'line 3, column 7: put takes [key, value], with optional via, w, pw, client, blind, context and as',
    ],
    [withSteps('{ "put": ["", 1] }'), 'line 3, column 15: A key must be a non-empty string'],
    [withSteps(`{ "put": ["k", ${'['.repeat(300)}${']'.repeat(300)}] }`), 'is nested more than 200 deep'],
    [
      withSteps('{ "addNode": { "capcity": 2 } }'),
      "line 3, column 20: there is no field 'capcity' (did you mean 'capacity'?)",
    ],
    [
      withSteps('{ "addNode": { "capacity": "2" } }'),
      'line 3, column 20: capacity must be a number; addNode takes {id?',
    ],
    [
      withSteps('{ "setLink": ["n1", "n2", { "los": 1 }] }'),
      "line 3, column 33: there is no field 'los' (did you mean 'loss'?)",
    ],
    [withSteps('{ "setClock": ["n1", { "offsetms": 1 }] }'), "there is no field 'offsetms' (did you mean 'offsetMs'?)"],
    [
      withSteps('{ "get": "k", "as": "one" }', '{ "put": ["k", 1], "context": "One" }'),
      "line 4, column 24: the context refers to 'One', but no earlier step has that name (did you mean 'one'?)",
    ],
    [withSteps('{ "put": ["k", 1], "context": "read" }'), 'give it "as": "read"'],
    [
      '{ "step": [] }',
      "line 1, column 3: there is no field 'step' (did you mean 'steps'?); a script is {config?, seed?, steps: […]}",
    ],
    ['{ "seed": "7", "steps": [] }', 'line 1, column 3: seed must be a whole number'],
    ['{ "seed": 7 }', 'line 1, column 1: steps must be a list'],
    ['[{ "kill": "n1" }]', 'line 1, column 1: a script is {config?'],
    [
      '{\n "config": { "R": 2 }, "steps": [] }',
      "Invalid configuration: at line 2, column 14 there is no setting 'R' (did you mean 'r'?)",
    ],
    [
      '{ "config": { "nodes": [{ "id": "a", "capacity": 99 }] }, "steps": [] }',
      'at line 1, column 38 nodes.0.capacity: must be at most 64',
    ],
    [
      withSteps('{ "put": ["id", 12345678901234567890] }'),
      'at line 3, column 21: 12345678901234567890 exceeds number precision and would become 12345678901234567000: write it as text, "12345678901234567890".',
    ],
    ['{ "steps": [], // none\n}', 'Invalid script at line 1, column 16: invalid comment token at “// none”.'],
  ])('is rejected with the reason: %s', (text, message) => {
    expect(() => parseScript(text)).toThrow(message);
  });

  it('is reported with a JSON path when there is no source text to give a line number', () => {
    expect(() => validateScript({ steps: [{ get: 'k' }, { runfor: 1 }] })).toThrow(
      'Invalid script at steps.1.runfor: there is no step',
    );
  });
});

it('a script’s put stores every field of a value, even one named __proto__', async () => {
  const { script } = parseScript(
    withSteps('{ "put": ["k", { "__proto__": { "a": 1 }, "b": 1.50 }] }', '{ "get": "k" }'),
  );
  const [, read] = await runScript(await create(script.config), script);
  expect(JSON.stringify(read?.result?.siblings)).toBe('[{"__proto__":{"a":1},"b":1.5}]');
});

it('a failing script reports the step that failed', async () => {
  const { script, where } = parseScript(withSteps('{ "get": "k" }', '{ "kill": "n9" }'));
  const refused = {
    code: 'no-such-node',
    message: expect.stringMatching(/^The script failed at line 4, column 5: There is no node "n9"/),
  };
  await expect(runScript(await create(script.config), script, where)).rejects.toMatchObject(refused);
});

it('a clock as a step’s context replaces only the versions that it covers', async () => {
  const lab = await create({ nodes: 3, w: 3 });
  const steps = [
    { put: ['cart', 'pen'], via: 'n1' },
    { put: ['cart', 'ink'], via: 'n2' },
    { put: ['cart', 'pen, cup'], via: 'n3', context: { n1: 1 } },
  ];
  const outcomes = await runScript(lab, validateScript({ steps }));
  await lab.close();
  expect(outcomes[2]?.result?.siblings?.toSorted()).toEqual(['ink', 'pen, cup']);
  expect(() => validateScript({ steps: [{ put: ['cart', 1], context: { n1: -1 } }] })).toThrow('context');
});

describe('script steps with named clients', () => {
  it('write with each client’s own context, unless marked as blind', async () => {
    const lab = await create();
    const outcomes = await runScript(
      lab,
      validateScript({
        steps: [
          { put: ['cart', 'pen'], client: 'phone' },
          { get: 'cart', client: 'laptop' },
          { put: ['cart', 'pen, ink'], client: 'phone' },
          { put: ['cart', 'pen, paper'], client: 'laptop' },
          { get: 'cart', client: 'phone' },
          { put: ['cart', 'all'], client: 'phone' },
          { put: ['cart', 'more'], client: 'phone', blind: true },
          { delete: 'cart', client: 'laptop' },
        ],
      }),
    );
    await lab.close();
    const values = outcomes.map(({ result }) => [...(result?.siblings ?? [])].sort());
    expect(values.slice(4)).toEqual([['pen, ink', 'pen, paper'], ['all'], ['all', 'more'], ['all', 'more']]);
    expect(outcomes.at(-1)?.result?.note).toMatch(/^2 values are still there: /);
  });
});

it('each step’s result has a request id that can be looked up in the trace', async () => {
  const lab = await create({});
  const [first, second] = await Promise.all([lab.put('k', 1), lab.put('k', 2)]);
  const { recent } = lab.view('requests');
  expect(first.request).not.toBe(second.request);
  for (const { request, at } of [first, second])
    expect(recent.get(request)).toMatchObject({ op: 'put', key: 'k', answeredAt: at });
});

it('logs the response that a script names as a context, even if a later one has an equal clock or it has none', async () => {
  const lab = await create({ nodes: 3 });
  const steps = [
    { get: 'k', as: 'nothing' },
    { put: ['k', 'pen'], as: 'first' },
    { get: 'k', client: 'ann' },
    { put: ['k', 'ink'], context: 'first' },
    { put: ['k', 'cup'], context: 'nothing', client: 'ann' },
  ];
  await runScript(lab, validateScript({ steps }));

  expect(lab.commandLog().slice(3)).toMatchObject([
    { command: { request: { context: { answer: 'r2' } } } },
    { command: { request: { context: { answer: 'r1' } } } },
  ]);
  expect(JSON.stringify(lab.commandLog())).not.toContain('received');
  await lab.close();
});
