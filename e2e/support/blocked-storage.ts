// Launches a browser in which cookies and site data are blocked.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { browserLaunchOptions } from '../../scripts/browsers/find-browser.mjs';

/** Uses the full Chromium, because the headless shell has no setting that blocks site data. */
export function launchWithoutStorage(profile: string) {
  mkdirSync(join(profile, 'Default'), { recursive: true });
  const preferences = { profile: { default_content_setting_values: { cookies: 2 } } };
  writeFileSync(join(profile, 'Default', 'Preferences'), JSON.stringify(preferences));
  const viewport = { width: 900, height: 600 };
  return chromium.launchPersistentContext(profile, { ...browserLaunchOptions(), viewport, reducedMotion: 'reduce' });
}
