// The row above the network: the key that the picture is about among the recent ones, the guarantees' indicator and the toolbar.
import { type ReactNode, useContext } from 'react';
import { useViewControls } from '#laboratory/context/view-controls.ts';
import { useScreen, useShows } from '#laboratory/screen/use-screen.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import { useTheme } from '../../common/use-theme';
import { OnStage } from '../../why/why-button';
import type { LayerProps } from '../cards/use-network';
import { hasShrinkButton } from '../layout/network-mode';
import { isNarrowStage, shrinksFromToolbar } from '../layout/stage-layout';
import { KeyRow } from './key-row';

const MAX_KEY_CHARACTERS = { wide: 24, narrow: 14 };
/** The row of keys stays in the corner that the layout keeps free. On a narrow stage it has only the one on display. */
const ROW_CHARACTERS = { wide: 48, narrow: 0 };

interface NetworkHeaderProps extends Pick<LayerProps, 'frame' | 'scene' | 'view'> {
  /** False if another part of the picture names the key. */
  readonly hasTitle: boolean;
  readonly toolbar: ReactNode;
}

export function NetworkHeader({ frame, scene, view, hasTitle, toolbar }: NetworkHeaderProps) {
  const { GuaranteeSlot } = useViewControls();
  const isNarrow = isNarrowStage(frame.layout, useTheme().scale);
  const isOnStage = useContext(OnStage);
  const hasIndicator = useShows('stage-guarantees') && isOnStage;
  if (frame.isCompact) return toolbar;

  const spacing = isNarrow ? 'gap-1.5 p-1 pl-2' : 'gap-3 px-5 py-4';
  const shrinkRoom = hasShrinkButton(frame) && shrinksFromToolbar(frame.stage) ? 'pr-12' : '';
  return (
    <div className={`pointer-events-none absolute inset-0 flex items-start ${spacing} ${shrinkRoom}`}>
      {hasTitle && <KeyTitle {...{ scene, view, isNarrow }} isBesideToolbar={Boolean(toolbar)} />}
      {hasIndicator && (
        <div data-controls="" className="pointer-events-auto flex! min-w-min max-w-64 shrink-3">
          <GuaranteeSlot />
        </div>
      )}
      {toolbar}
    </div>
  );
}

interface KeyTitleProps extends Pick<LayerProps, 'scene' | 'view'> {
  readonly isNarrow: boolean;
  readonly isBesideToolbar: boolean;
}

function KeyTitle({ scene, view, isNarrow, isBesideToolbar }: KeyTitleProps) {
  const { selectedKey: key, shows, controls, hidesUserText } = scene;
  const isGuided = useScreen(({ guide, hidden }) => guide !== undefined || hidden.length > 0);
  const isOnStage = useContext(OnStage);
  const isCompared = useScreen(({ guide }) => guide?.comparison === 'shown');
  // The hash ring has the key's name at its own place.
  if (key === undefined || !key.isNamed || key.walk !== undefined || isCompared) return null;

  // A lesson or a problem chooses its key, and the marks could give an answer away.
  if (isOnStage && !isGuided && controls !== 'none' && !hidesUserText)
    return <KeyRow {...{ view, isNarrow }} shown={key.name} room={ROW_CHARACTERS[isNarrow ? 'narrow' : 'wide']} />;

  const isTight = isNarrow && isBesideToolbar;
  const { text } = shortKey(key.name, view.versions.keys(), MAX_KEY_CHARACTERS[isTight ? 'narrow' : 'wide']);
  const prefix = shows.quorums ? 'Replicas of' : 'Key';

  return (
    <p
      data-part="key"
      data-network-key={key.name}
      title={key.name}
      className={`min-w-12 truncate font-semibold ${isNarrow ? 'text-sm leading-6' : 'text-base leading-7'}`}
    >
      {!isTight && <span className="font-normal text-ink-2">{prefix} </span>}
      <span translate="no">{text}</span>
    </p>
  );
}
