# shellcheck shell=bash
# Lets the stages share compiled modules; see cached_swiftc.py.

# Prints the toolchain's `usr` folder.
toolchain_root() {
  local resources
  resources=$(swiftc -print-target-info |
    python3 -c 'import json, sys; print(json.load(sys.stdin)["paths"]["runtimeResourcePath"])')
  echo "${resources%/lib/swift}"
}

# share_builds FOLDER SCRIPT: makes SwiftPM compile modules with the script. SwiftPM looks for its other tools next to
# the compiler, so the folder becomes a toolchain of symbolic links in which only `swiftc` differs.
share_builds() {
  local toolchain python
  toolchain=$(toolchain_root)
  python=$(python3 -c 'import sys; print(sys.executable)')
  rm -rf "$1"
  mkdir -p "$1/usr/bin"
  find "$toolchain" -mindepth 1 -maxdepth 1 ! -name bin -exec ln -s -t "$1/usr" {} +
  find "$toolchain/bin" -mindepth 1 -maxdepth 1 ! -name swiftc -exec ln -s -t "$1/usr/bin" {} +
  export SWIFT_EXEC=$1/usr/bin/swiftc
  cat >"$SWIFT_EXEC" <<SCRIPT
#!/usr/bin/env bash
compiler=$(printf %q "$toolchain/bin/swiftc")
case " \$* " in
  *" -emit-module-path "*" -output-file-map "*) exec $(printf '%q ' "$python" -IS "$2") "\$compiler" "\$@" ;;
  *) exec "\$compiler" "\$@" ;;
esac
SCRIPT
  chmod +x "$SWIFT_EXEC"
}
