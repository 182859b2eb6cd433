#!/usr/bin/env bash
# Runs Orca and Chromium on a private display until it is terminated. Prints the display's name when they have started.
# Usage: HOME=EMPTY_FOLDER dbus-run-session -- bash session.sh URL
# The voice is silent. It appends each sentence that it begins to ~/heard.log, and then takes the time of 300 words a minute.
set -eu
cd "$HOME"
mkdir -p -m 700 run .config/speech-dispatcher/modules .local/share/orca
export XDG_RUNTIME_DIR=$HOME/run LANG=C.UTF-8 LANGUAGE=en GSETTINGS_BACKEND=memory ACCESSIBILITY_ENABLED=1
touch heard.log

echo default_driver=null >.libao
cat >voice <<'END'
touch "$HOME/speaking"
echo "$1" >>"$HOME/heard.log"
sleep "$(echo "$1" | awk '{ words += NF } END { print words / 5 }')"
rm -f "$HOME/speaking"
END
cat >.config/speech-dispatcher/speechd.conf <<'END'
CommunicationMethod "unix_socket"
AudioOutputMethod "libao"
AddModule "silent" "sd_generic" "silent.conf"
DefaultModule silent
END
cat >.config/speech-dispatcher/modules/silent.conf <<'END'
GenericExecuteSynth "sh ~/voice \'$DATA\'"
GenericLanguage "en" "en" "utf-8"
GenericLanguage "en-us" "en" "utf-8"
AddVoice "en" "MALE1" "silent"
DefaultVoice "silent"
END

# Without marks between the words, the voice receives whole sentences. Orca's settings are its defaults.
cat >.local/share/orca/orca-customizations.py <<'END'
import re, speechd
speak = speechd.SSIPClient.speak
speechd.SSIPClient.speak = lambda self, text, **more: speak(self, re.sub('<mark [^>]*>', '', text), **more)
END

trap 'set +e; kill $(jobs -p); sleep 2; kill -9 $(jobs -p)' EXIT
echo $$ >pid

wait_until() {
  for _ in {1..600}; do
    "$@" && return
    sleep 0.2
  done
  echo "Timed out: $*" >&2
  exit 1
}

Xvfb -displayfd 3 -screen 0 1366x768x24 -nolisten tcp 3>display >&2 &
wait_until test -s display
DISPLAY=:$(cat display)
export DISPLAY

openbox >&2 &
/usr/libexec/at-spi-bus-launcher --launch-immediately --a11y=1 --screen-reader=1 >&2 &
speech-dispatcher --run-single --timeout 0 >&2 &
wait_until test -S run/speech-dispatcher/speechd.sock
wait_until test -d run/at-spi
orca --disable braille --disable key-echo >&2 &
wait_until test -s heard.log

flags=(--force-renderer-accessibility --no-first-run --disable-gpu --test-type --password-store=basic --start-maximized)
flags+=(--disable-background-networking --disable-component-update --disable-sync)
flags+=(--host-resolver-rules='MAP * ~NOTFOUND, EXCLUDE 127.0.0.1' --user-data-dir="$HOME/profile")
((EUID != 0)) || flags+=(--no-sandbox)
chromium "${flags[@]}" "$1" >&2 &
echo "$DISPLAY"
wait $!
