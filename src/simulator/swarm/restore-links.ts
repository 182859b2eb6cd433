// Builds the commands that return links to their configured settings.
import { defaultLink } from '#base/default-link.ts';
import { datacentersOf } from '#store/protocol/ring/datacenters.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { Command, Link } from '../cluster/conductor/commands/command';

export function linkResetCommands(
  settings: Settings,
  links: readonly Link[],
  datacenters = datacentersOf(settings.nodes),
): Command[] {
  const defaultSettingsOf = ({ from, to }: Link) => defaultLink(settings, datacenters.get(from), datacenters.get(to));
  const distinct = new Map(
    [settings.link, ...links.map(defaultSettingsOf)].map((link) => [JSON.stringify(link), link]),
  );

  return [...distinct].map(([text, link]) => ({
    kind: 'SetLink',
    links: links.filter((one) => JSON.stringify(defaultSettingsOf(one)) === text),
    settings: link,
  }));
}
