// Rewrites the lab's validation errors to use form labels instead of config names.
import { INTER_DC_SETTINGS, SETTING_GROUPS } from './settings-catalogue';

const ALL = SETTING_GROUPS.flatMap((group) => group.settings)
  .concat(INTER_DC_SETTINGS)
  .toSorted((a, b) => b.name.length - a.name.length);

/** Matches a setting name at the start of a clause, where validation errors put it. */
const settingNamePattern = (name: string): RegExp => new RegExp(`(^|: |; )${escapeDots(name)}(?=[ :])`);

const escapeDots = (name: string): string => name.replaceAll('.', '\\.');

export const isErrorAboutSetting = (error: string | undefined, name: string): boolean =>
  error !== undefined && settingNamePattern(name).test(error);

/** Replaces setting names with their labels, except the standard names N, R and W. */
export const withFormLabels = (error: string): string =>
  ALL.reduce((message, { name, label }) => {
    if (name.length === 1) return message;
    // Names such as `conflicts` are also ordinary words, so replace those only at the start of a clause.
    const isWord = /^[a-z]+$/.test(name);
    return isWord
      ? message.replace(settingNamePattern(name), `$1“${label}”`)
      : message.replace(new RegExp(`(?<![\\w.])${escapeDots(name)}(?!\\w)`, 'g'), `“${label}”`);
  }, error);
