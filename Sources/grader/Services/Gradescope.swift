import Course

/// The two programs that Gradescope runs ("Autograder Specifications", gradescope-autograders.readthedocs.io).
enum Gradescope {
  /// Makes the image in which all submissions are graded.
  static let setup = #"""
    #!/usr/bin/env bash
    # Runs once, when the image is made: installs Swift, and builds what all submissions share.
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
    # The first grading builds the course, so that later ones can reuse it.
    mkdir -p /tmp/first/submission
    cp -r /autograder/course/Labs /tmp/first/submission
    SUBMISSION=/tmp/first/submission RESULTS=/tmp/first/results bash /autograder/source/run_autograder

    """#

  /// Grades one submission.
  static let autograder = #"""
    #!/usr/bin/env bash
    # Runs for each submission, which is in /autograder/submission.
    set -euo pipefail

    labs=1
    # All submissions are tested on the same seeds. Choose your own number, and keep it to yourself.
    seeds=777000

    export PATH="/autograder/swift/usr/bin:$PATH"
    results=${RESULTS:-/autograder/results}
    grades=$(mktemp -d)
    mkdir -p "$results"
    # A folder that is called as Moodle calls it is one submission, whatever lies side by side in it.
    submission=$(mktemp -d)/student_1_assignsubmission_file
    cp -r "${SUBMISSION:-/autograder/submission}" "$submission"
    cd /autograder/course
    swift run lab grade "$submission" --labs "$labs" --seed-base "$seeds" \
      --visibility after_due_date --output "$grades"
    cp "$grades"/submissions/*/results.json "$results/results.json"

    """#
}
