import Console
import Course

/// The GitHub Actions workflow that tests the labs that a push to a student repository changes. Private repositories
/// pay for its minutes, so it runs as little as it can.
enum ClassroomWorkflow {
  static let path = ".github/workflows/classroom.yml"

  static let text = #"""
    # Tests the labs whose code a push has changed, and shows the points in the run's summary. Start it manually to test
    # every lab that has been started. It needs no secret. Failing tests do not fail the run, because a lab may be
    # unfinished. Only an error in the course's own tools does.
    name: Classroom
    on:
      push:
        branches: ["**"]
        paths: ["Labs/**.swift"]
      workflow_dispatch:

    concurrency:
      group: classroom-${{ github.ref }}
      cancel-in-progress: true

    permissions:
      contents: read

    jobs:
      points:
        runs-on: ubuntu-latest
        container: swift:\#(Toolchain.pinnedVersion)
        timeout-minutes: 60
        steps:
          - uses: actions/checkout@v6
            with:
              fetch-depth: 0
          - name: Test the changed labs
            env:
              BEFORE: ${{ github.event.before }}
            run: |
              git config --global --add safe.directory "$GITHUB_WORKSPACE"
              say() { echo "$1" | tee -a "$GITHUB_STEP_SUMMARY"; }
              number() { sed -n "s/^  \"$1\" : \([0-9]*\),*$/\1/p" "$2"; }
              say "| Lab | Points | Maximum | Status |"
              say "| --- | ---: | ---: | --- |"
              for lab in Labs/*/; do
                lab=$(basename "$lab")
                lesson=${lab%%-*}
                if grep -qs '^// Write nothing here yet' "Labs/$lab"/*.swift; then
                  say "| $lab | | | not started |"
                  continue
                fi
                holes=$(grep -cE '^\| [0-9]+\.[0-9]+ \|' "Labs/$lab/README.md")
                open=$(cat "Labs/$lab"/*.swift | grep -v '^ *//' | grep -oE '\bhole\("[0-9.]+"' | sort -u | wc -l)
                if [ "$open" -ge "$holes" ]; then
                  say "| $lab | | | not started |"
                  continue
                fi
                # A manual run, a new branch and a forced push have no earlier commit, so the comparison fails.
                if git diff --quiet "${BEFORE:-none}" HEAD -- "Labs/$lab/*.swift" 2>/dev/null; then
                  say "| $lab | | | not changed by this push |"
                  continue
                fi
                swift build --product lab
                # Exit code 1 means a failed test or a compile error. Any other nonzero code is an error in the tools.
                swift run lab test "$lesson" --format json > "points-$lesson.json" || [ $? -eq 1 ]
                remark="$open of $holes holes are open"
                if [ -d "Labs/$lab/Open" ]; then remark="open form"; fi
                if grep -q '^  "compiler" : ' "points-$lesson.json"; then remark="does not compile"; fi
                points=$(number mark "points-$lesson.json") maximum=100
                if [ -z "$points" ]; then
                  points=$(number points "points-$lesson.json") maximum=$(number of "points-$lesson.json")
                fi
                say "| $lab | $points | $maximum | $remark |"
              done
          - name: Upload the test results
            if: always()
            uses: actions/upload-artifact@v6
            with:
              name: points
              path: points-*.json
              if-no-files-found: ignore

    """#
}
