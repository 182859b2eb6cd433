// Finds a Chromium for the browser tests: Playwright's, then the system's Chromium, Chrome or Edge, then a newly
// installed one. Prefers the headless shell, which uses a third less CPU time. Run this file with `--install` to install
// manually.
import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync, readFileSync, statSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { execaSync } from 'execa';
import { chromium } from 'playwright';
import { isMainModule } from '../install.mjs';

const isWindows = process.platform === 'win32';

const NAMES = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'microsoft-edge'];

const SHELL_NAMES = ['chromium-headless-shell', 'chrome-headless-shell'];

const WINDOWS_FOLDERS = ['PROGRAMFILES', 'PROGRAMFILES(X86)', 'LOCALAPPDATA'].flatMap(
  (name) => process.env[name] ?? [],
);

const DEFAULT_PATHS = [
  ...['Google Chrome', 'Chromium', 'Microsoft Edge'].map((name) => `/Applications/${name}.app/Contents/MacOS/${name}`),
  ...WINDOWS_FOLDERS.map((folder) => join(folder, 'Google', 'Chrome', 'Application', 'chrome.exe')),
  ...WINDOWS_FOLDERS.map((folder) => join(folder, 'Microsoft', 'Edge', 'Application', 'msedge.exe')),
];

/** The path of a Chromium that can be started, or undefined. */
export function findBrowser() {
  return [playwrightChromiumPath(), ...pathCandidates(NAMES), ...DEFAULT_PATHS].find(
    (path) => path !== undefined && isBrowser(path),
  );
}

/** Looks only on PATH, because Playwright selects its own headless shell. */
function findHeadlessShell() {
  return pathCandidates(SHELL_NAMES).find((path) => isBrowser(path));
}

/**
 * Returns the browser's headless shell if it has one, or else the browser. Pages behave the same in both.
 * @param {string} browser
 */
export const preferHeadlessShell = (browser) =>
  (browser === playwrightChromiumPath() ? undefined : findHeadlessShell()) ?? browser;

/** @param {readonly string[]} names */
export function pathCandidates(names) {
  const folders = (process.env.PATH ?? '').split(delimiter).filter((folder) => folder !== '');
  return folders.flatMap((folder) => names.map((name) => join(folder, name)));
}

/** Launch options for Vitest and Playwright, with background networking disabled. */
export function browserLaunchOptions() {
  const executablePath = findBrowser();
  return {
    ...(executablePath === undefined ? {} : { executablePath }),
    chromiumSandbox: false, // the sandbox fails as root and in most containers; tests open only our own page
    args: ['--disable-background-networking', '--disable-component-update', '--disable-sync', '--no-first-run'],
  };
}

/** Launch options for tests that do not need the full browser. */
export function pageLaunchOptions() {
  const { executablePath, args, ...others } = browserLaunchOptions();
  const options = { ...others, args: [...args, '--font-render-hinting=none'] }; // otherwise the headless shell draws wider text
  if (executablePath === undefined || executablePath === playwrightChromiumPath()) return options;
  return { ...options, executablePath: preferHeadlessShell(executablePath) };
}

/** Finds or installs a browser and returns its path. On failure, prints instructions and returns undefined. */
export function ensureBrowser() {
  const found = findBrowser() ?? installWithApt() ?? installWithPlaywright();
  if (found === undefined) console.error(installationAdvice());
  else if (found !== playwrightChromiumPath() && findHeadlessShell() === undefined) installHeadlessShell();
  return found;
}

function installationAdvice() {
  if (process.platform === 'linux' && existsSync(playwrightChromiumPath() ?? ''))
    return (
      'Playwright has downloaded Chromium, but it does not start, usually because system libraries are missing. ' +
      'Install them with "npx playwright install-deps chromium", which asks for root rights, then run this again.'
    );
  return `No browser could be installed. Install ${browserForThisSystem()}, then run this again.`;
}

function browserForThisSystem() {
  if (isWindows) return 'Google Chrome or Microsoft Edge';
  if (process.platform === 'darwin') return 'Google Chrome or Microsoft Edge in the Applications folder';
  if (isDebian()) return 'Chromium with "sudo apt-get install chromium"';
  return 'Chromium, Google Chrome or Microsoft Edge so that it is on PATH';
}

function installWithPlaywright() {
  if (runAndLogCommand('npx', 'playwright', 'install', 'chromium') && canUseApt())
    runAndLogCommand('npx', 'playwright', 'install-deps', 'chromium');
  return findBrowser();
}

function installWithApt() {
  console.log('No Chromium found; installing one.');
  if (!isDebian() || !canUseApt()) return undefined; // Ubuntu's package is only a snap stub
  runAndLogCommand('apt-get', 'update');
  runAndLogCommand('apt-get', 'install', '-y', 'chromium', 'fonts-liberation');
  return findBrowser();
}

/** Installs the headless shell at Chromium's installed version, so that apt upgrades nothing. Failure is harmless. */
function installHeadlessShell() {
  if (!isDebian() || !canUseApt()) return;
  const { stdout } = spawnSync('dpkg-query', ['--show', 'chromium'], { encoding: 'utf8' });
  const version = stdout?.trim().split('\t')[1];
  const install = () => runAndLogCommand('apt-get', 'install', '-y', `chromium-headless-shell=${version}`);
  if (version !== undefined && !install() && runAndLogCommand('apt-get', 'update')) install();
}

function isDebian() {
  return existsSync('/etc/os-release') && /^ID=debian$/m.test(readFileSync('/etc/os-release', 'utf8'));
}

function canUseApt() {
  return process.getuid?.() === 0 && existsSync('/usr/bin/apt-get');
}

/**
 * @param {string} command
 * @param {string[]} words
 */
function runAndLogCommand(command, ...words) {
  console.log(`> ${[command, ...words].join(' ')}`);
  const env = { DEBIAN_FRONTEND: 'noninteractive' };
  const stdio = /** @type {const} */ (['ignore', 'inherit', 'inherit']); // a download shows its progress
  const { failed, shortMessage } = execaSync(command, words, { env, stdio, reject: false });
  if (failed) console.error(shortMessage);
  return !failed;
}

function playwrightChromiumPath() {
  try {
    return chromium.executablePath();
  } catch {
    return undefined; // Playwright ships no browser for this platform
  }
}

/**
 * True if `path` is a real browser. Runs `--version`, because some systems ship a stub that only prints instructions.
 * @param {string} path
 */
export function isBrowser(path, version = /\d+\.\d+/) {
  try {
    accessSync(path, constants.X_OK);
    if (!statSync(path).isFile()) return false;
  } catch {
    return false; // missing or not executable
  }
  if (isWindows) return true; // `--version` would open a window
  const { status, stdout } = spawnSync(path, ['--version'], { encoding: 'utf8', timeout: 30_000 });
  return status === 0 && version.test(stdout);
}

if (isMainModule(import.meta.url)) {
  const path = process.argv.includes('--install') ? ensureBrowser() : findBrowser();
  console.log(path ?? 'no browser');
  process.exitCode = path === undefined ? 1 : 0;
}
