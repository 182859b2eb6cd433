// The configured settings of a link: `link` within a datacenter, and `interDcLink` between datacenters, overridden for
// a pair of them by `dcLinks` (rule 43).

/** Latency is uniform between `minMs` and `maxMs` (lab time); probabilities range from 0 to 1. */
export interface LinkSettings {
  readonly latency: { readonly minMs: number; readonly maxMs: number };
  readonly loss: number;
  readonly duplicate: number;
}

type DcLink = { readonly between: readonly [string, string] } & {
  readonly [Name in keyof LinkSettings]?: LinkSettings[Name] | undefined;
};

interface Topology {
  readonly link: LinkSettings;
  readonly interDcLink?: LinkSettings | undefined;
  readonly dcLinks?: readonly DcLink[] | undefined;
  readonly replicasPerDc?: Readonly<Record<string, number>> | undefined;
}

export function defaultLink(topology: Topology, fromDc: string | undefined, toDc: string | undefined): LinkSettings {
  const { link, interDcLink = link, dcLinks } = topology;
  if (fromDc === toDc) return link;

  const own = dcLinks?.find(({ between }) => between.every((dc) => dc === fromDc || dc === toDc));
  return own === undefined ? interDcLink : withOverrides(interDcLink, own);
}

/** Returns every link setting that is in use. `interDcLink` is not, if `dcLinks` covers all pairs. */
export function configuredLinks({
  link,
  interDcLink = link,
  dcLinks = [],
  replicasPerDc = {},
}: Topology): LinkSettings[] {
  const datacenters = Object.keys(replicasPerDc).length;
  const coversAllPairs = dcLinks.length > 0 && dcLinks.length === (datacenters * (datacenters - 1)) / 2;

  return [link, ...(coversAllPairs ? [] : [interDcLink]), ...dcLinks.map((own) => withOverrides(interDcLink, own))];
}

const withOverrides = (base: LinkSettings, own: DcLink): LinkSettings => ({
  latency: own.latency ?? base.latency,
  loss: own.loss ?? base.loss,
  duplicate: own.duplicate ?? base.duplicate,
});
