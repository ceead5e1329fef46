import CourseTestSupport
import Foundation
import Testing

@testable import Course

/// Runs the body with a build whose `swift` is this script. The script runs in the checkout, and logs its calls in
/// `calls`. Like the toolchain manager swiftly, it is a proxy for a toolchain elsewhere, which is in `usr`.
func withFakeSwift(_ script: String, _ body: (PackageBuild, Checkout) throws -> Void) throws {
  try withCheckout(of: ["usr/lib/swift_static/linux/libswiftCore.a"]) { checkout in
    let text = """
      #!/bin/sh
      cd "${0%/bin/swift}"
      [ "$1" != -print-target-info ] || exec printf '{"paths": {"runtimeResourcePath": "%s/usr/lib/swift"}}' "$PWD"
      [ "$2" != --show-bin-path ] || exec echo "$PWD/.build/debug"
      echo "$*" >>calls
      \(script)

      """
    try checkout.write(text, to: "bin/script")
    // A file that this process has just written may still be open in a child, and then cannot be executed.
    let install = try #require(Toolchain.onPath("install"))
    try #require(
      try ChildProcess.output(of: install, ["bin/script", "bin/swift"].map { checkout.url($0).path }) != nil)
    var build = try PackageBuild(of: checkout.root, in: BuildFolder(checkout.url(".build")), environment: [:])
    build.toolchain = Toolchain(swift: checkout.url("bin/swift"))
    try body(build, checkout)
  }
}
