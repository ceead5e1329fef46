#!/usr/bin/env bash
# Lints Swift, shell scripts, C, Python, Go and JavaScript, and type-checks Python and JavaScript sources.
source .ci/common.sh

# Prints the files that are read from standard input, without those that predate the checks.
not_exempt() { grep -vxF -f .ci/lint-exempt.txt || true; }

# Puts ESLint and TypeScript on the PATH, from conda-forge or npm.
need_javascript_tools() {
  local tools=$CI_WORK/javascript-tools
  # The launchers from conda-forge find their files through CONDA_PREFIX.
  export PATH=$tools/bin:$tools/node_modules/.bin:$PATH CONDA_PREFIX=$tools
  if command -v micromamba >/dev/null; then
    micromamba create --yes --quiet --prefix "$tools" --channel conda-forge eslint=10 typescript=5
  else
    npm install --silent --prefix "$tools" eslint@10 typescript@5
  fi || missing "ESLint 10 or TypeScript 5"
}

# Installs Go with etcd's libraries, which Debian provides in a GOPATH.
need_go() {
  export GO111MODULE=off GOPATH=/usr/share/gocode
  need go golang-go || return
  [ -d "$GOPATH/src/go.etcd.io/etcd" ] || install_package golang-etcd-server-dev
  [ -d "$GOPATH/src/go.etcd.io/etcd" ] || missing "etcd's Go libraries"
}

step "swift format"
swift format lint --strict --parallel --recursive Package.swift Sources Tests Labs

step "shellcheck"
if need shellcheck shellcheck; then
  {
    git ls-files '*.sh'
    git grep -nIE '^#!.*\b(ba)?sh\b' | sed -n 's/:1:#!.*//p'
  } | sort -u | not_exempt | tr '\n' '\0' | xargs -0 shellcheck --external-sources
fi

step "clang"
clang -fsyntax-only -Wall -Wextra -Werror .ci/*.c
for file in .ci/*.c; do clang --analyze -Xanalyzer -analyzer-werror "$file" -o /dev/null; done

step "flake8"
if need flake8 flake8; then git ls-files -z '*.py' | xargs -0 flake8 --max-line-length 120; fi

step "mypy"
if need mypy mypy; then mypy --strict --cache-dir "$CI_WORK/mypy" .ci/*.py; fi

step "gofmt and go vet"
if need_go; then
  for file in $(git ls-files '*.go'); do
    gofmt "$file" | diff "$file" -
    go vet "$file"
  done
fi

step "ESLint and tsc"
if need_javascript_tools; then
  git ls-files '*.js' '*.mjs' '*.cjs' >"$CI_WORK/scripts.txt"
  not_exempt <"$CI_WORK/scripts.txt" | tr '\n' '\0' | xargs -0 eslint --config .ci/eslint.config.mjs --max-warnings 0
  # Exempt sources are passed too, because they declare globals that new ones may use. Their errors are ignored.
  grep -v '^Tests/' "$CI_WORK/scripts.txt" | tr '\n' '\0' |
    xargs -0 tsc --checkJs --allowJs --noEmit --strict --pretty false --target es2022 --module es2022 \
      >"$CI_WORK/tsc.txt" || grep -q 'error TS' "$CI_WORK/tsc.txt"
  if grep 'error TS' "$CI_WORK/tsc.txt" | grep -vF -f <(sed 's/$/(/' .ci/lint-exempt.txt); then fail "type errors"; fi
fi
