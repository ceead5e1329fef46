import Console
import Course

/// The GitHub Actions workflow that tests every push to a student repository.
enum ClassroomWorkflow {
  static let path = ".github/workflows/classroom.yml"

  static let text = #"""
    # Tests every lesson that has been started, and shows the points in the run's summary. It needs no secret.
    # Failing tests do not fail the run, because a lab may be unfinished. Only an error in the course's own
    # tools does.
    name: Classroom
    on: [push, workflow_dispatch]

    permissions:
      contents: read

    jobs:
      points:
        runs-on: ubuntu-latest
        container: swift:\#(Toolchain.pinnedVersion)
        timeout-minutes: 60
        steps:
          - uses: actions/checkout@v6
          - name: Build lab
            run: swift build --product lab
          - name: Test the started lessons
            run: |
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
