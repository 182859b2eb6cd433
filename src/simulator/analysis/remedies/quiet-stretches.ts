// Shortens the stretches of a replay in which only gossip can happen. Each replay decides from its own state, because
// another setting may need the time for a repair, an expiry or a purge.
import { addTime, type LabTime, usFromMs } from '#base/ids.ts';
import type { Steps } from '#base/maybe-promise.ts';
import type { Settings } from '#store/protocol/settings.ts';
import { endOfRun, type Run } from '../../lab/runs/run-file';
import type { LabEvent } from '../../trace/events/event';
import { isRoutine } from '../../trace/events/routine';
import { isResponsive, obstacleBetween } from '../../trace/facts/faults';
import { homeReplicasOf } from '../../trace/facts/home-replicas';
import type { FactView, KeyView } from '../../trace/views/views';
import { hasLoad } from '../comparison/comparison';
import type { Player } from '../comparison/player';
import { COMMAND_KINDS } from './command-kinds';

/** A smaller saving is not worth a run whose times differ from the original's. */
const MIN_SKIP_US = 60_000_000;
/** The longest timer of failure detection, the end of a search (rule 48), lasts a little over six such periods. */
const CALM_SUSPECT_PERIODS = 7;

export function mayBeShortened(run: Run): boolean {
  const { commands, sessions } = run;
  const times = [0, ...commands.map(({ at }) => at), endOfRun(run)];
  return (
    sessions === undefined &&
    !commands.some(({ command }) => COMMAND_KINDS[command.kind].keepsTime) &&
    times.some((at, i) => at - (times[i - 1] ?? 0) >= MIN_SKIP_US)
  );
}

export class QuietStretches {
  /** The time of the last event that was not routine. */
  private busyAt = 0;

  /** `run` is the original, and `settings` and `view` are those of the replay. */
  constructor(
    private readonly run: Run,
    private readonly settings: Settings,
    private readonly view: FactView,
  ) {}

  observe(event: LabEvent): void {
    if (!isRoutine(event)) this.busyAt = event.at;
  }

  /** Runs the player until `limit`, or until the rest of the wait can be skipped. */
  *waitUntil(player: Player, limit: LabTime, isOver: () => boolean): Steps<void> {
    // Skipping whole periods keeps the phase of the timers.
    const { antiEntropyIntervalMs, gossipIntervalMs } = this.run.settings;
    const periodUs = usFromMs(Math.max(antiEntropyIntervalMs, gossipIntervalMs));
    const { cluster } = player;

    while (!isOver()) {
      const skipUs = Math.floor((limit - cluster.now) / periodUs) * periodUs;
      if (skipUs < MIN_SKIP_US) break;
      if (this.isQuiet(player)) return yield* player.runUntil(addTime(limit, -skipUs), isOver);
      yield* player.runUntil(addTime(cluster.now, periodUs), isOver);
    }
    yield* player.runUntil(limit, isOver);
  }

  private isQuiet({ cluster }: Player): boolean {
    const { settings, view } = this;
    const calmUs = usFromMs(CALM_SUSPECT_PERIODS * settings.suspectAfterMs + settings.requestTimeoutMs);
    if (cluster.log.length === 0) return true;
    if (cluster.now - this.busyAt < calmUs) return false;

    // Work that waits for a paused node does not advance with time.
    const ignoresPaused = !hasLoad(this.run) && [...view.nodes.values()].some(({ paused }) => paused);
    if (ignoresPaused ? cluster.scene.busy : cluster.pendingWorkDescriptions().length > 0) return false;
    if (view.ring.change !== undefined || view.cluster.untracedPrefixes.length > 0) return false;

    const keys = [...view.versions.values()];
    const canExpire = (ms: number) => usFromMs(ms) < endOfRun(this.run) + calmUs;
    if (view.hints.held.size > 0 && canExpire(Math.min(settings.hintWindowMs, settings.tombstoneGraceMs))) return false;
    if (canExpire(settings.tombstoneGraceMs) && keys.some(holdsTombstone)) return false;
    return !settings.antiEntropy || !keys.some((key) => this.canBeRepaired(key));
  }

  /** Whether two home replicas that can reach each other hold different versions. */
  private canBeRepaired({ key, holders }: KeyView): boolean {
    const { view } = this;
    const home = homeReplicasOf(view, key).filter((node) => isResponsive(view, node));
    const held = home.map((node) => holders.get(node)?.holds.toSorted().join() ?? '');
    return home.some((from, i) => home.some((to, j) => held[i] !== held[j] && !obstacleBetween(view, from, to)));
  }
}

const holdsTombstone = ({ holders, versions }: KeyView): boolean =>
  [...holders.values()].some(({ holds }) => holds.some((id) => versions.get(id)?.value === undefined));
