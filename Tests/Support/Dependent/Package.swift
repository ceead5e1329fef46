// swift-tools-version: 6.2

// A replicated counter that depends on RaftLabs; see Notes/guides/byte-api.md in that repository. `Checker` is a
// separate example, which uses only the linearizability checker, and `throughput` compares the two cluster APIs.

import PackageDescription

guard let source = Context.environment["SOURCE"], let folder = source.split(separator: "/").last else {
  fatalError("set SOURCE to the absolute path or the Git URL of RaftLabs")
}

func raftLabs(_ product: String) -> Target.Dependency {
  .product(name: product, package: String(folder.hasSuffix(".git") ? folder.dropLast(4) : folder))
}

let package = Package(
  name: "Counter",
  platforms: [.macOS(.v15)],
  dependencies: [source.hasPrefix("/") ? .package(path: source) : .package(url: source, branch: "main")],
  targets: [
    .target(name: "CounterService", dependencies: [raftLabs("RaftLessons")]),
    .executableTarget(name: "counter", dependencies: ["CounterService", raftLabs("RaftCluster")]),
    .testTarget(
      name: "CounterTests", dependencies: ["CounterService", raftLabs("RaftSimulation"), raftLabs("RaftTesting")]),
    .executableTarget(name: "throughput", dependencies: [raftLabs("RaftCluster"), raftLabs("RaftLessons")]),
    .executableTarget(name: "Checker", dependencies: [raftLabs("Linearizability")]),
  ])
