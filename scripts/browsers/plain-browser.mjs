// Launches and kills a browser with its own profile and no automation driver. Pages report over loopback HTTP, so this
// works in any browser and does not interfere with disk I/O.

import { spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { killProcessGroup, OWN_PROCESS_GROUP } from '../test/kill-processes.mjs';

/** @typedef {'chromium' | 'firefox'} Family */
/**
 * @typedef {{ family: Family, path: string, words?: readonly string[], preferences?: Readonly<Record<string, unknown>>
 * }} BrowserKind
 * `words`: extra command-line arguments; `preferences`: extra Firefox preferences
 */
/** @typedef {{ ended: Promise<void>, kill: () => Promise<void> }} PlainBrowser `kill` sends SIGKILL to its processes */

const CHROMIUM_ARGS = [
  '--headless=new',
  '--no-sandbox', // the sandbox fails as root and in most containers; only our own page is opened
  '--no-first-run',
  '--no-default-browser-check',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--disable-crash-reporter',
  '--disable-breakpad',
  '--disable-gpu',
  '--password-store=basic',
  '--use-mock-keychain',
  // Prevent headless windows from being throttled as background windows.
  '--disable-background-timer-throttling',
  '--disable-backgrounding-occluded-windows',
  '--disable-renderer-backgrounding',
  '--hide-crash-restore-bubble',
];

// Disable first-run pages, updates, telemetry and the crash recovery prompt.
const FIREFOX_PREFERENCES = {
  'browser.shell.checkDefaultBrowser': false,
  'browser.startup.homepage_override.mstone': 'ignore',
  'browser.startup.page': 0,
  'browser.sessionstore.resume_from_crash': false,
  'browser.aboutwelcome.enabled': false,
  'browser.newtabpage.enabled': false,
  'browser.safebrowsing.malware.enabled': false,
  'browser.safebrowsing.phishing.enabled': false,
  'app.normandy.enabled': false,
  'app.update.enabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'datareporting.healthreport.uploadEnabled': false,
  'datareporting.policy.dataSubmissionPolicyBypassNotification': true,
  'dom.disable_open_during_load': false,
  'dom.max_script_run_time': 0,
  'extensions.update.enabled': false,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'network.prefetch-next': false,
  'services.settings.server': 'data:,#remote-settings-dummy/v1',
  'toolkit.startup.max_resumed_crashes': -1,
  'toolkit.telemetry.reportingpolicy.firstRun': false,
};

/**
 * @param {BrowserKind} kind
 * @param {string} profile a folder that outlives the browser
 * @param {string} address
 * @returns {PlainBrowser}
 */
export function startPlainBrowser({ family, path, words = [], preferences = {} }, profile, address) {
  mkdirSync(profile, { recursive: true });
  const all =
    family === 'firefox' ? firefoxArgs(profile, preferences) : [...CHROMIUM_ARGS, `--user-data-dir=${profile}`];
  return spawnBrowser(path, [...all, ...words, address]);
}

/**
 * @param {string} path
 * @param {readonly string[]} args
 * @param {Readonly<Record<string, string>>} [env] added to this process's environment
 * @returns {PlainBrowser}
 */
export function spawnBrowser(path, args, env = {}) {
  // Use a separate process group so that a kill reaches all child processes.
  const child = spawn(path, args, { env: { ...process.env, ...env }, stdio: 'ignore', ...OWN_PROCESS_GROUP });
  /** @type {Promise<void>} */
  const ended = new Promise((resolve, reject) => {
    child.once('exit', () => resolve());
    child.once('error', reject);
  });
  ended.catch(() => undefined); // `kill` reports the error
  if (child.pid === undefined) throw new Error(`${path} could not be started.`);
  const killGroup = () => killProcessGroup(child);
  process.once('exit', killGroup);
  const kill = async () => {
    killGroup();
    await ended;
    process.off('exit', killGroup);
  };
  return { ended, kill };
}

/**
 * @param {string} profile
 * @param {Readonly<Record<string, unknown>>} preferences
 */
function firefoxArgs(profile, preferences) {
  const lines = Object.entries({ ...FIREFOX_PREFERENCES, ...preferences }).map(
    ([name, value]) => `user_pref(${JSON.stringify(name)}, ${JSON.stringify(value)});`,
  );
  writeFileSync(join(profile, 'user.js'), `${lines.join('\n')}\n`);
  return ['--headless', '--no-remote', '--new-instance', '--profile', profile];
}
