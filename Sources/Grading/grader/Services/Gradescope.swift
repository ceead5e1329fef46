import Course

/// The two scripts that Gradescope runs ("Autograder Specifications", gradescope-autograders.readthedocs.io).
enum Gradescope {
  /// Builds the image in which all submissions are graded.
  static let setup = #"""
    #!/usr/bin/env bash
    # Runs once, when the image is built: installs Swift, and builds what all submissions share.
    set -euo pipefail

    swift=\#(Toolchain.pinnedVersion)
    export DEBIAN_FRONTEND=noninteractive
    apt-get update
    apt-get install -y binutils curl git gcc libc6-dev libcurl4-openssl-dev libedit2 libpython3-dev libsqlite3-0 \
      libstdc++-11-dev libxml2-dev libz3-dev pkg-config tzdata zlib1g-dev
    mkdir -p /autograder/swift /autograder/course
    release="swift-$swift-release/ubuntu2204/swift-$swift-RELEASE/swift-$swift-RELEASE-ubuntu22.04.tar.gz"
    curl -fsSL "https://download.swift.org/$release" | tar -xz -C /autograder/swift --strip-components 1
    tar -xf /autograder/source/course.tar -C /autograder/course

    # Build the grader, and grade once so that later runs can reuse the tests.
    cd /autograder/course
    PATH="/autograder/swift/usr/bin:$PATH" RAFTLABS_TOOLS=1 swift build --build-system native --product grader
    first=$(mktemp -d)
    mkdir "$first/submission"
    cp -r Labs "$first/submission"
    SUBMISSION=$first/submission RESULTS=$first/results bash /autograder/source/run_autograder
    if grep 'Not graded' "$first/results/results.json"; then exit 1; fi

    """#

  /// Grades one submission.
  static func autograder(seedBase: UInt64) -> String {
    #"""
    #!/usr/bin/env bash
    # Runs for each submission, which is in /autograder/submission.
    set -euo pipefail

    labs=1
    # All submissions are tested on the same seeds, which start at this random number. Keep it secret.
    seeds=\#(seedBase)
    # The points for a perfect submission. If empty, the assignment's total is used. Set it if part of the assignment
    # is graded manually.
    points=
    # When students see their mark and the test results: visible, after_due_date or after_published. Until then, they
    # see only whether the code compiled. With `visible`, they can probe the seeds and hidden tests by resubmitting.
    visibility=after_due_date
    # This must equal the autograder's timeout in the assignment's settings, whose default is only 10 minutes.
    minutes=40

    results=${RESULTS:-/autograder/results}
    mkdir -p "$results"
    # Explains a failure of the grader. Gradescope requires a score, although the failure says nothing about the code.
    explain() {
      echo "{\"score\": 0, \"output\": \"Not graded: $1. This is not a mark; please tell the course staff.\"}" \
        >"$results/results.json"
    }
    explain "the autograder was stopped before it finished"

    metadata=/autograder/submission_metadata.json
    if [ -z "$points" ] && [ -e "$metadata" ]; then
      points=$(grep -oE '"total_points" *: *"?[0-9.]+' "$metadata" | grep -m 1 -oE '[0-9.]+') ||
        { explain "the assignment's points are unknown" && exit; }
    fi

    export PATH="/autograder/swift/usr/bin:$PATH"
    cd /autograder/course
    grades=$(mktemp -d)
    # A folder with a Moodle name is one submission, whatever it contains.
    submission=$(mktemp -d)/student_1_assignsubmission_file
    cp -r "${SUBMISSION:-/autograder/submission}" "$submission"
    status=0
    # The grader has to stop before Gradescope discards the container.
    timeout --kill-after 20 $((minutes * 60 - 60 - SECONDS)) \
      .build/debug/grader "$submission" --labs "$labs" --seed-base "$seeds" --points "${points:-100}" \
      --memory-limit 2048 --visibility "$visibility" --output "$grades" || status=$?
    case $status in
      0) cp "$grades"/submissions/*/results.json "$results/results.json" ;;
      124) explain "grading took longer than the limit of $minutes minutes" ;;
      137) explain "the grader was killed, probably because the container has too little memory" ;;
      *) explain "the grader failed with exit status $status" ;;
    esac

    """#
  }
}
