// Converts between the new-cluster form's values and a cluster config.
import { pageTokensPerNode } from '#simulator/lab/settings/page-tokens.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import type { ConfigInput } from '../context/page-context';
import type { MergeCode } from '../context/products';
import { datacenterNames } from '../selectors/datacenters';
import { type Setting, settingValue } from './setting';
import { REPLICAS_PREFIX, settingGroupsFor } from './settings-catalogue';

/** Values by setting name. Numbers are raw input text. */
export type FormValues = Readonly<Record<string, string | boolean>>;

/** Per-node form values as raw text. An empty `rack` means no rack. */
export interface NodeFormValues {
  readonly id: string;
  readonly capacity: string;
  readonly rack: string;
  readonly dc?: string | undefined;
  /** Chosen ring positions, such as `22, 51`. */
  readonly tokens?: string | undefined;
}

export interface ClusterForm {
  readonly values: FormValues;
  readonly nodes: readonly NodeFormValues[];
}

export const clusterFormOf = (settings: Settings): ClusterForm => ({
  values: toFormValues(settings),
  nodes: toNodeFormValues(settings),
});

/** Sets the tokens per node to the page's default for the form's nodes. */
export const withDefaultTokens = ({ values, nodes }: ClusterForm): ClusterForm => ({
  values: { ...values, tokensPerNode: String(pageTokensPerNode(nodes)) },
  nodes,
});

const settingsForDatacenters = (datacenters: readonly string[]) =>
  settingGroupsFor(datacenters).flatMap((group) => group.settings);

export const datacentersInForm = (values: FormValues): readonly string[] =>
  Object.keys(values).flatMap((name) => (name.startsWith(REPLICAS_PREFIX) ? name.slice(REPLICAS_PREFIX.length) : []));

/** The form has no field for the imports. It carries them as JSON text, so that a new cluster keeps them. */
export const mergeCodeFormValues = ({ mergeFunction = '', mergeCall = '', mergeImports }: MergeCode) => ({
  mergeFunction,
  mergeCall,
  mergeImports: JSON.stringify(mergeImports) ?? '',
});

/** The form keeps these as JSON, because it edits only their latencies. */
export const dcLinksInForm = ({ dcLinks }: FormValues): NonNullable<Settings['dcLinks']> =>
  isFilled(dcLinks) ? JSON.parse(dcLinks) : [];

export function toFormValues(settings: Settings): FormValues {
  return Object.fromEntries([
    ['nodes', String(settings.nodes.length)],
    ['tokenRange', settings.tokenRange?.join(' to ') ?? ''],
    ['keyTokens', keyTokensText(settings)],
    ...Object.entries(mergeCodeFormValues(settings)),
    ['dcLinks', JSON.stringify(settings.dcLinks ?? [])],
    ...settingsForDatacenters(datacenterNames(settings)).map(({ name }) => {
      const value = settingValue(settings, name);
      return [name, typeof value === 'boolean' ? value : String(value ?? '')];
    }),
  ]);
}

export const toNodeFormValues = (settings: Settings): readonly NodeFormValues[] =>
  settings.nodes.map(({ id, capacity, rack, dc, tokens }) => ({
    id,
    capacity: String(capacity),
    rack: rack ?? '',
    dc,
    tokens: tokens?.join(', '),
  }));

export const keyTokensText = ({ keyTokens = {} }: Settings): string =>
  Object.entries(keyTokens)
    .map(([key, token]) => `${key} = ${token}`)
    .join(', ');

/** Reads `22, 51` or `0 to 63`. Anything else becomes NaN, so that validation rejects it. */
const parseNumbers = (typed: string): number[] =>
  typed
    .replaceAll('−', '-')
    .split(/(?:[\s,;]|to|\.\.)+|(?<=\d)[-–]/)
    .filter((part) => part !== '')
    .map(Number);

/** Reads `lamp = 41, cart:alice = 7`. */
const parseKeyTokens = (typed: string): Record<string, number> =>
  Object.fromEntries(
    typed.split(/(?<=\d)\s*,/).flatMap((entry) => {
      const [, key = entry, token] = /^(.*)[=:]([^=:]*)$/.exec(entry) ?? [];
      return entry.trim() === '' ? [] : [[key.trim(), parseNumberField(token)]];
    }),
  );

const isFilled = (typed: unknown): typed is string => typeof typed === 'string' && typed.trim() !== '';

/** Truncates or extends the node list. Each new node gets the first unused name and joins the smallest datacenter. */
export function resizedNodes(
  nodes: readonly NodeFormValues[],
  count: number,
  datacenters: readonly string[] = [],
): readonly NodeFormValues[] {
  const kept = nodes.slice(0, count);
  const names = new Set(kept.map(({ id }) => id));
  const fresh: NodeFormValues[] = [];
  const sizes = datacenters.map((dc) => ({ dc, size: kept.filter((node) => node.dc === dc).length }));
  for (let number = 1; kept.length + fresh.length < count; number++) {
    if (names.has(`n${number}`)) continue;

    const [smallest] = sizes.toSorted((a, b) => a.size - b.size);
    fresh.push({ id: `n${number}`, capacity: '1', rack: '', dc: smallest?.dc });
    if (smallest !== undefined) smallest.size++;
  }
  return [...kept, ...fresh];
}

/** Builds a config from the form without validating it; the lab does that. */
export function configFromForm(values: FormValues, nodes: readonly NodeFormValues[]): ConfigInput {
  const count = parseNumberField(values.nodes);
  const config: Record<string, unknown> = { nodes: count };
  for (const setting of settingsForDatacenters(datacentersInForm(values))) {
    const value = values[setting.name];
    if (value !== undefined) setPath(config, setting.name.split('.'), parseField(setting, value));
  }
  Object.assign(config, mergeCodeFromForm(values));
  if (dcLinksInForm(values).length > 0) config.dcLinks = dcLinksInForm(values);
  if (isFilled(values.tokenRange)) config.tokenRange = parseNumbers(values.tokenRange);
  if (isFilled(values.keyTokens)) config.keyTokens = parseKeyTokens(values.keyTokens);
  const hasDefaultNodes = nodes.every(
    ({ id, capacity, rack, dc, tokens }, i) =>
      !isFilled(tokens) && dc === undefined && id === `n${i + 1}` && Number(capacity) === 1 && rack.trim() === '',
  );
  if (!hasDefaultNodes && nodes.length === count) {
    config.nodes = nodes.map(({ id, capacity, rack, dc, tokens }) => ({
      id: id.trim(),
      capacity: parseNumberField(capacity),
      ...(rack.trim() === '' ? {} : { rack: rack.trim() }),
      ...(dc === undefined ? {} : { dc }),
      ...(isFilled(tokens) && { tokens: parseNumbers(tokens) }),
    }));
  }
  return config as ConfigInput;
}

function parseField(setting: Setting, typed: string | boolean): unknown {
  if (setting.kind !== 'number') return typed;
  return setting.whenEmpty !== undefined && !isFilled(typed) ? null : parseNumberField(typed);
}

/** There is no function if the source is blank or `conflicts` is not `merge`. */
function mergeCodeFromForm({ conflicts, mergeFunction, mergeCall, mergeImports }: FormValues): MergeCode {
  if (conflicts !== 'merge' || !isFilled(mergeFunction)) return { mergeFunction: undefined };
  return {
    mergeFunction,
    ...(isFilled(mergeCall) && { mergeCall }),
    ...(isFilled(mergeImports) && { mergeImports: JSON.parse(mergeImports) }),
  };
}

/** Parses a numeric field. An empty field becomes NaN so that validation rejects it. */
export const parseNumberField = (typed: string | boolean | undefined): number =>
  typeof typed === 'string' && typed.trim() !== '' ? Number(typed) : Number.NaN;

function setPath(into: Record<string, unknown>, [first = '', ...rest]: readonly string[], value: unknown): void {
  if (rest.length === 0) into[first] = value;
  else {
    const inner = (into[first] ?? {}) as Record<string, unknown>;
    into[first] = inner;
    setPath(inner, rest, value);
  }
}
