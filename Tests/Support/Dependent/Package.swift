// swift-tools-version: 6.2

// A package that depends on RaftLabs, for CI's `install` stage. SOURCE is a git URL or an absolute path.

import PackageDescription

let source = Context.environment["SOURCE"] ?? ""
let name = String(source.split(separator: "/").last ?? "")
let libraries = ["RaftLessons", "RaftSimulation", "RaftCluster"]

let package = Package(
  name: "Dependent",
  platforms: [.macOS(.v15)],
  dependencies: [source.hasPrefix("/") ? .package(path: source) : .package(url: source, from: "1.0.0")],
  targets: [
    .executableTarget(
      name: "Everything", dependencies: (libraries + ["Linearizability"]).map { .product(name: $0, package: name) }),
    .executableTarget(name: "Checker", dependencies: [.product(name: "Linearizability", package: name)]),
  ])
