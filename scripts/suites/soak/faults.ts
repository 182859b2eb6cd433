// The seeded fault schedule of a soak test. An episode injects one fault and later undoes it. No fault destroys stored
// data, so every guarantee must hold.
import { pick, type RandomStream, randomStream } from '#base/random.ts';
import type { Lab } from '#simulator/lab/api/lab-api.ts';

type Call = 'kill' | 'start' | 'pauseNode' | 'resumeNode' | 'cut' | 'heal' | 'partition' | 'setLink' | 'setDisk';

/** One call of the Lab API: `lab[call](...given)`. */
export type Step = { [Name in Call]: { readonly call: Name; readonly given: Parameters<Lab[Name]> } }[Call];

interface Episode {
  readonly begin: readonly Step[];
  readonly end: readonly Step[];
}

interface EpisodeContext {
  readonly random: RandomStream;
  readonly nodes: readonly string[];
  readonly mortal: readonly string[];
}

const LINKS_PER_EPISODE = 8;
/** The range of episode durations in lab time, from a brief glitch to long enough for a node to be marked down. */
const EPISODE_MS = [20, 2000] as const;

export class FaultSchedule {
  readonly #scene: EpisodeContext;
  readonly #atOnce: number;
  #underWay: { readonly until: number; readonly end: readonly Step[] }[] = [];
  /** The number of episodes started. */
  count = 0;

  constructor(seed: number, nodes: readonly string[], spared: readonly string[]) {
    const mortal = nodes.filter((node) => !spared.includes(node));
    this.#scene = { random: randomStream(seed, 'faults of a soak'), nodes, mortal };
    this.#atOnce = Math.ceil(nodes.length / 8);
  }

  /** Returns the API calls due at `labMs`: they end the expired episodes and start a new one for each. */
  faultCallsDueAt(labMs: number): readonly Step[] {
    const { random } = this.#scene;
    const over = this.#underWay.filter(({ until }) => until <= labMs);
    this.#underWay = this.#underWay.filter(({ until }) => until > labMs);
    const steps = over.flatMap(({ end }) => end);
    while (this.#underWay.length < this.#atOnce) {
      const { begin, end } = pick(random, Object.values(EPISODES))(this.#scene);
      steps.push(...begin);
      this.#underWay.push({ until: labMs + random.integer(...EPISODE_MS), end });
      this.count++;
    }
    return steps;
  }

  callsToEndAllFaults(): readonly Step[] {
    const steps = this.#underWay.flatMap(({ end }) => end);
    this.#underWay = [];
    return steps;
  }
}

const EPISODES = {
  kill: ({ random, mortal }: EpisodeContext) => {
    const node = pick(random, mortal);
    return { begin: [labCall('kill', node)], end: [labCall('start', node)] };
  },
  pause: ({ random, nodes }: EpisodeContext) => {
    const node = pick(random, nodes);
    return { begin: [labCall('pauseNode', node)], end: [labCall('resumeNode', node)] };
  },
  cut: ({ random, nodes }: EpisodeContext) => {
    const links = pickRandomLinks(random, nodes);
    const oneWay = random.chance(0.3);
    return {
      begin: links.map(([a, b]) => labCall('cut', a, b, { oneWay })),
      end: links.map(([a, b]) => labCall('heal', a, b)),
    };
  },
  partition: ({ random, nodes }: EpisodeContext) => ({
    begin: [labCall('partition', [random.sample(nodes, random.integer(1, Math.ceil(nodes.length / 2)))])],
    end: [labCall('heal')],
  }),
  loss: ({ random, nodes }: EpisodeContext) => {
    const links = pickRandomLinks(random, nodes);
    const linkFaults = { loss: random.integer(5, 60) / 100, duplicate: random.integer(0, 30) / 100 };
    return {
      begin: links.map(([a, b]) => labCall('setLink', a, b, linkFaults)),
      end: links.map(([a, b]) => labCall('setLink', a, b, { loss: 0, duplicate: 0 })),
    };
  },
  'slow disk': ({ random, nodes }: EpisodeContext) => {
    const node = pick(random, nodes);
    return {
      begin: [labCall('setDisk', node, { latency: { minMs: 1, maxMs: random.integer(10, 200) } })],
      end: [labCall('setDisk', node, { latency: { minMs: 1, maxMs: 1 } })],
    };
  },
} satisfies Record<string, (scene: EpisodeContext) => Episode>;

const labCall = <Name extends Call>(call: Name, ...given: Parameters<Lab[Name]>): Step => ({ call, given }) as Step;

const pickRandomLinks = (random: RandomStream, nodes: readonly string[]): readonly (readonly [string, string])[] =>
  Array.from({ length: LINKS_PER_EPISODE }, () => random.sample(nodes, 2) as [string, string]);
