import Course

/// Workflows that grade the submissions of a class on several machines. Every shard lists the whole class in its
/// `received.json`, so the merged grades show the students of a lost shard as ungraded.
enum GradingWorkflow {
  /// Merges the shards one at a time, so that an empty or damaged one does not block the others.
  private static func merge(indentedBy width: Int) -> String {
    #"""
    status=0
    for part in parts/*; do
      swift run lab grade merge "$part" --points "$POINTS" --settings \#(CourseSettings.file) \
        --output grades || status=1
    done
    test "$status" = 0
    """#.replacing("\n", with: "\n" + String(repeating: " ", count: width))
  }

  static func github(seedBase: UInt64) -> String {
    #"""
    # Grades the submissions in submissions/ on four machines, and merges the results.
    name: Grade
    # Each run grades the whole class, so you start it manually.
    on: workflow_dispatch

    permissions:
      contents: read

    env:
      LABS: "1"
      SEED_BASE: "\#(seedBase)"
      POINTS: "100"

    jobs:
      grade:
        runs-on: ubuntu-latest
        container: swift:\#(Toolchain.pinnedVersion)
        strategy:
          fail-fast: false
          matrix:
            part: [1, 2, 3, 4]
        steps:
          - uses: actions/checkout@v6
            with:
              fetch-depth: 0
          # The checkout belongs to another user than the container's, so Git would refuse to read it.
          - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
          # Stop before the job's limit of six hours, to leave time for the upload.
          - timeout-minutes: 340
            run: |
              swift run lab grade submissions --labs "$LABS" --seed-base "$SEED_BASE" --points "$POINTS" \
                --settings \#(CourseSettings.file) --shard "${{ matrix.part }}/4" --output "parts/${{ matrix.part }}"
          - uses: actions/upload-artifact@v6
            if: always()
            with:
              name: part-${{ matrix.part }}
              path: parts
              overwrite: true

      merge:
        needs: grade
        if: always()
        runs-on: ubuntu-latest
        container: swift:\#(Toolchain.pinnedVersion)
        steps:
          - uses: actions/checkout@v6
          - uses: actions/download-artifact@v7
            with:
              pattern: part-*
              merge-multiple: true
              path: parts
          - run: |
              \#(merge(indentedBy: 10))
          - uses: actions/upload-artifact@v6
            if: always()
            with:
              name: grades
              path: grades
              overwrite: true

    """#
  }

  static func gitlab(seedBase: UInt64) -> String {
    #"""
    # Grades the submissions in submissions/ on four machines, and merges the results.
    image: swift:\#(Toolchain.pinnedVersion)

    # Each pipeline grades the whole class, so you start it manually.
    workflow:
      rules:
        - if: $CI_PIPELINE_SOURCE == "web"

    variables:
      LABS: "1"
      SEED_BASE: "\#(seedBase)"
      POINTS: "100"
      GIT_DEPTH: "0"

    stages: [grade, merge]

    grade:
      stage: grade
      parallel: 4
      timeout: 3h
      variables:
        # A job that times out keeps no artifacts, so the script has to stop first.
        RUNNER_SCRIPT_TIMEOUT: 165m
      script:
        - |
          swift run lab grade submissions --labs "$LABS" --seed-base "$SEED_BASE" --points "$POINTS" \
            --settings \#(CourseSettings.file) --shard "$CI_NODE_INDEX/$CI_NODE_TOTAL" --output "parts/$CI_NODE_INDEX"
      artifacts:
        when: always
        paths: [parts]

    merge:
      stage: merge
      when: always
      script:
        - |
          \#(merge(indentedBy: 6))
      artifacts:
        when: always
        paths: [grades]

    """#
  }
}
