import Course

/// Workflows that grade the submissions of a class on several machines.
enum GradingWorkflow {
  static let github = #"""
    # Grades the submissions in submissions/ on four machines, and merges the results.
    name: Grade
    on: [push, workflow_dispatch]

    permissions:
      contents: read

    env:
      LABS: "1"
      SEED_BASE: "777000"
      POINTS: "100"

    jobs:
      grade:
        runs-on: ubuntu-latest
        container: swift:\#(Toolchain.pinnedVersion)
        strategy:
          matrix:
            part: [1, 2, 3, 4]
        steps:
          - uses: actions/checkout@v6
            with:
              fetch-depth: 0
          - run: |
              swift run lab grade submissions --labs "$LABS" --seed-base "$SEED_BASE" --points "$POINTS" \
                --settings \#(CourseSettings.file) --shard "${{ matrix.part }}/4" --output "part-${{ matrix.part }}"
          - uses: actions/upload-artifact@v6
            with:
              name: part-${{ matrix.part }}
              path: part-${{ matrix.part }}

      merge:
        needs: grade
        runs-on: ubuntu-latest
        container: swift:\#(Toolchain.pinnedVersion)
        steps:
          - uses: actions/checkout@v6
          - uses: actions/download-artifact@v7
            with:
              path: parts
          - run: swift run lab grade merge parts/* --output grades
          - uses: actions/upload-artifact@v6
            with:
              name: grades
              path: grades

    """#

  static let gitlab = #"""
    # Grades the submissions in submissions/ on four machines, and merges the results.
    image: swift:\#(Toolchain.pinnedVersion)

    variables:
      LABS: "1"
      SEED_BASE: "777000"
      POINTS: "100"
      GIT_DEPTH: "0"

    stages: [grade, merge]

    grade:
      stage: grade
      parallel: 4
      script:
        - swift run lab grade submissions --labs "$LABS" --seed-base "$SEED_BASE" --points "$POINTS"
          --settings \#(CourseSettings.file) --shard "$CI_NODE_INDEX/$CI_NODE_TOTAL" --output "part-$CI_NODE_INDEX"
      artifacts:
        paths: ["part-*"]

    merge:
      stage: merge
      script:
        - swift run lab grade merge part-* --output grades
      artifacts:
        paths: [grades]

    """#
}
