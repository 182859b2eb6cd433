// Launches a browser in which cookies and site data are blocked.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { browserLaunchOptions } from '../../scripts/find-browser.mjs';

/**
 * Starts Chromium with cookies and site data blocked. Uses the full browser, because the headless shell has no such
 * setting.
 */
export function launchWithoutStorage(profile: string) {
  mkdirSync(join(profile, 'Default'), { recursive: true });
  const preferences = { profile: { default_content_setting_values: { cookies: 2 } } };
  writeFileSync(join(profile, 'Default', 'Preferences'), JSON.stringify(preferences));
  const viewport = { width: 900, height: 600 };
  return chromium.launchPersistentContext(profile, { ...browserLaunchOptions(), viewport, reducedMotion: 'reduce' });
}
