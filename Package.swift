// swift-tools-version: 6.2
import PackageDescription

/// What every Swift target of this package is compiled with.
let strict: [SwiftSetting] = [
  .swiftLanguageMode(.v6),
  .strictMemorySafety(),
  .treatAllWarnings(as: .error),
  .enableUpcomingFeature("ExistentialAny"),
  .enableUpcomingFeature("InternalImportsByDefault"),
  .enableUpcomingFeature("MemberImportVisibility"),
]

/// The unoptimized build of `tools/build` uses the release configuration, because only that one
/// compiles each module as a whole. With this variable, the settings below treat it as a debug build.
let isUnoptimized = Context.environment["CARILLON_UNOPTIMIZED"] != nil

/// For a target whose `_read` accessors yield large structs. Without optimization, this pass of Swift 6.3
/// releases a copy of a yielded field through the accessor's frame, after that frame is freed.
let yieldsLargeStructs: [SwiftSetting] = [
  .unsafeFlags(
    ["-Xfrontend", "-disable-large-loadable-types-reg2mem"],
    isUnoptimized ? nil : .when(configuration: .debug))
]

/// For the targets that handle each frame, where these checks took a fourteenth of a leader's event loop.
/// Debug builds keep them, and so the tests do.
let checksExclusivityInDebugOnly: [SwiftSetting] =
  isUnoptimized
  ? [] : [.unsafeFlags(["-enforce-exclusivity=unchecked"], .when(configuration: .release))]

/// For `clusterctl`, whose start is most of a command's cost. It loads only the libraries that it calls
/// directly, and exports no symbols, because the Swift runtime searches all of them at every start.
let startsQuickly: [LinkerSetting] = [
  .unsafeFlags([
    "-Xclang-linker", "--config=\(Context.packageDirectory)/Sources/0-System/CLazyRocksDB/link.cfg",
    "-Xlinker", "--no-export-dynamic",
  ])
]

let nio: [Target.Dependency] = [
  .product(name: "NIOCore", package: "swift-nio"),
  .product(name: "NIOPosix", package: "swift-nio"),
]

let tls: [Target.Dependency] = [
  .product(name: "NIOSSL", package: "swift-nio-ssl"),
  .product(name: "NIOTLS", package: "swift-nio"),
]

let http: [Target.Dependency] = [
  .product(name: "HummingbirdCore", package: "hummingbird"),
  .product(name: "HTTPTypes", package: "swift-http-types"),
]

let signing: [Target.Dependency] = [
  .product(name: "X509", package: "swift-certificates"),
  .product(name: "SwiftASN1", package: "swift-asn1"),
  .product(name: "Crypto", package: "swift-crypto"),
]

let deque = Target.Dependency.product(name: "DequeModule", package: "swift-collections")
let heap = Target.Dependency.product(name: "HeapModule", package: "swift-collections")
let ordered = Target.Dependency.product(name: "OrderedCollections", package: "swift-collections")
let logging = Target.Dependency.product(name: "Logging", package: "swift-log")
let metrics = Target.Dependency.product(name: "CoreMetrics", package: "swift-metrics")
let http1 = Target.Dependency.product(name: "NIOHTTP1", package: "swift-nio")
let arguments = Target.Dependency.product(name: "ArgumentParser", package: "swift-argument-parser")

/// A library target. `TidyTests` checks that it imports only its dependencies.
func module(
  _ name: String, _ dependencies: [Target.Dependency], exclude: [String] = [],
  settings: [SwiftSetting] = []
) -> Target {
  .target(
    name: name, dependencies: dependencies, exclude: exclude, swiftSettings: strict + settings)
}

func systemModule(_ name: String, pkgConfig: String, package: String) -> Target {
  .systemLibrary(name: name, pkgConfig: pkgConfig, providers: [.apt([package])])
}

func program(
  _ name: String, _ dependencies: [Target.Dependency], folder: String? = nil, exclude: [String] = []
) -> Target {
  .executableTarget(
    name: name, dependencies: dependencies, path: folder, exclude: exclude, swiftSettings: strict)
}

func tests(_ name: String, _ dependencies: [Target.Dependency], exclude: [String] = []) -> Target {
  .testTarget(name: name, dependencies: dependencies, exclude: exclude, swiftSettings: strict)
}

let package = Package(
  name: "carillon",
  products: [
    .executable(name: "clusterd", targets: ["clusterd"]),
    .executable(name: "clusterctl", targets: ["clusterctl"]),
    .executable(name: "bench", targets: ["bench"]),
    .executable(name: "failover", targets: ["failover"]),
    .library(name: "Carillon", targets: ["Carillon"]),
    // Preloaded into a node by tests that need a slow disk.
    .library(name: "SlowDisk", type: .dynamic, targets: ["CSlowDisk"]),
  ],
  dependencies: [
    .package(url: "https://github.com/apple/swift-nio", from: "2.101.0"),
    .package(url: "https://github.com/apple/swift-nio-ssl", from: "2.37.0"),
    .package(url: "https://github.com/apple/swift-certificates", from: "1.21.0"),
    .package(url: "https://github.com/apple/swift-asn1", from: "1.7.0"),
    .package(url: "https://github.com/apple/swift-crypto", from: "4.5.0"),
    .package(url: "https://github.com/apple/swift-collections", from: "1.6.0"),
    .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.0"),
    .package(url: "https://github.com/apple/swift-log", from: "1.16.0"),
    .package(url: "https://github.com/apple/swift-metrics", from: "2.13.0"),
    .package(url: "https://github.com/apple/swift-http-types.git", from: "1.8.0"),
    .package(url: "https://github.com/swift-server/swift-service-lifecycle", from: "2.13.0"),
    .package(url: "https://github.com/hummingbird-project/hummingbird", from: "2.28.0", traits: []),
    .package(url: "https://github.com/HdrHistogram/hdrhistogram-swift", from: "0.2.0"),
  ],
  // The standard with which `tools/build` precompiles the headers of the C++ library.
  cxxLanguageStandard: .cxx17
)

/// Adds targets whose folders are in `directory`.
@MainActor func add(_ directory: String, _ targets: [Target]) {
  for target in targets { target.path = "\(directory)/\(target.path ?? target.name)" }
  package.targets += targets
}

// C code and system libraries.
add(
  "Sources/0-System",
  [
    systemModule("CNghttp2", pkgConfig: "libnghttp2", package: "libnghttp2-dev"),
    systemModule("CProtobufC", pkgConfig: "libprotobuf-c", package: "libprotobuf-c-dev"),
    systemModule("CZlib", pkgConfig: "zlib", package: "zlib1g-dev"),
    systemModule("CRocksDB", pkgConfig: "rocksdb", package: "librocksdb-dev"),
    systemModule("CArchive", pkgConfig: "libarchive", package: "libarchive-dev"),
    systemModule("CCurl", pkgConfig: "libcurl", package: "libcurl4-openssl-dev"),
    systemModule("CYaml", pkgConfig: "yaml-0.1", package: "libyaml-dev"),
    .target(name: "CLinux"),
    .target(name: "CLazyRocksDB", dependencies: ["CRocksDB"], exclude: ["link.cfg"]),
    // SwiftPM compiles targets in reverse order of their names. The longest chain of modules begins with
    // `Messages`, so the names of all its dependencies must sort after CNIOBoringSSL.
    .target(name: "CUnits"),
    .target(name: "CWireMessages", dependencies: ["CProtobufC"]),
  ])

// Basic values and the API's messages.
add(
  "Sources/1-Values",
  [
    module("Units", ["CUnits"]),
    module("MessageSchema", ["Units", "CWireMessages"]),
    module(
      "Messages", ["Units", "MessageSchema", "CWireMessages", "CProtobufC"], exclude: ["DESIGN.md"]),
  ])

// Logic without input or output.
add(
  "Sources/2-Core",
  [
    module("Raft", ["Units", deque], exclude: ["DESIGN.md"]),
    module("Journal", ["Units"], exclude: ["DESIGN.md"]),
    module("Cron", ["Units"]),
    module("JSONSchema", ["Units", "Messages"]),
    module("Masking", ["JSONSchema", "Messages", "Units"]),
    module("Definitions", ["Units", "Messages"]),
    module(
      "StateMachine", ["Definitions", "Units", "Messages", deque, heap, ordered],
      exclude: ["DESIGN.md"], settings: yieldsLargeStructs),
    module(
      "Queries", ["StateMachine", "Definitions", "Units", "Messages"], settings: yieldsLargeStructs),
    module(
      "Leader", ["Queries", "StateMachine", "Definitions", "Units", "Messages"],
      settings: yieldsLargeStructs),
    module("Conversion", ["Definitions", "Leader", "StateMachine", "Messages", "Units"]),
    module(
      "Scheduler",
      ["Definitions", "Leader", "Queries", "StateMachine", "Cron", "Units", "Messages", heap]),
    module(
      "Replica",
      [
        "Raft", "Definitions", "Leader", "Queries", "StateMachine", "Scheduler", "Journal", "Units",
        "Messages", deque, heap, ordered,
      ],
      exclude: ["DESIGN.md"]),
    module("JobImport", ["Definitions", "StateMachine", "Cron", "Masking", "Messages", "Units"]),
  ])

// Disk, network and processes.
add(
  "Sources/3-IO",
  [
    module("SystemClock", ["Units"]),
    module("Files", ["Units"]),
    module("Storage", ["CLinux", "CRocksDB", "Journal", "Units"], exclude: ["DESIGN.md"]),
    module("HTTP2", ["CNghttp2", "Units"] + nio, settings: checksExclusivityInDebugOnly),
    module(
      "Certificates",
      ["Files", "Units", .product(name: "CryptoExtras", package: "swift-crypto")] + signing),
    module(
      "GRPC", ["HTTP2", "Certificates", "CZlib", "SystemClock", "Units"] + nio + tls,
      settings: checksExclusivityInDebugOnly),
    module("Sandbox", ["Files", "CLinux", "SystemClock", "Units"]),
    module(
      "Telemetry", ["Files", "CLinux", "SystemClock", "Units", logging, metrics] + nio),
    module("Curl", ["CCurl", "Files", "Units", .product(name: "Crypto", package: "swift-crypto")]),
    // Separate from `Telemetry`, so that `clusterctl` and the client library do not link libcurl.
    module("TraceExport", ["CCurl", "Curl", "Telemetry", "Units", logging] + nio + tls),
    module("Archives", ["CArchive", "Units"]),
    // In this layer, so that the replicated state cannot depend on the version of libyaml.
    module("YAML", ["CYaml", "Messages", "Units"]),
    // Reads, compares and writes job files, for `clusterctl` and the console.
    module("JobFiles", ["MessageSchema", "JSONSchema", "Messages", "Units", "YAML"]),
    module("Sealing", ["Files", "Certificates", "Units"] + signing),
    module("Notifications", ["Files", "CCurl", "Curl", "Messages", "Units"] + signing),
    module(
      "OpenID",
      [
        "CCurl", "Curl", "Messages", "Units",
        .product(name: "CryptoExtras", package: "swift-crypto"),
      ]
        + signing),
    module("Functions", ["Sandbox", "Units"], exclude: ["Assets"]),
  ])

// The node, its services, clients and workers.
add(
  "Sources/4-Runtime",
  [
    module(
      "Node",
      [
        "Files", "CLinux", "Replica", "Raft", "Definitions", "Leader", "Queries", "StateMachine",
        "Journal", "Storage", "GRPC",
        "MessageSchema", "Certificates",
        "Telemetry", "Messages", "Cron", "Recovery", "SystemClock", "Sealing", "Units", logging,
        metrics, deque,
      ]
        + nio, exclude: ["DESIGN.md"]),
    module(
      "Recovery",
      [
        "Certificates", "Conversion", "Sealing", "Storage", "Journal", "Replica", "Raft",
        "Queries", "StateMachine",
        "Messages",
        "Units",
      ]),
    module(
      "Services",
      [
        "Node", "Definitions", "Leader", "Queries", "StateMachine", "Scheduler", "Cron",
        "JSONSchema", "Archives", "GRPC", "Masking",
        "Messages", "MessageSchema",
        "Certificates", "Functions", "Telemetry", "Notifications", "OpenID", "Sealing", "Units",
        "YAML",
        "Curl", "Files", "Storage", "Journal", deque,
        logging,
      ]
        + nio, exclude: ["DESIGN.md"]),
    module("Client", ["Files", "GRPC", "Certificates", "Messages", "SystemClock", "Units"] + nio),
    module(
      "Gateway",
      [
        "MessageSchema", "Client", "GRPC", "Certificates", "Messages", "SystemClock", "Telemetry",
        "Units", logging, http1,
      ] + http + nio + tls, exclude: ["DESIGN.md"]),
    module(
      "Console",
      [
        "Gateway", "MessageSchema", "Client", "Archives", "Cron", "GRPC", "Masking", "Messages",
        "Files", "JobFiles", "SystemClock", "Units", "YAML",
      ]
        + http + nio,
      exclude: ["DESIGN.md", "Assets"]),
    module(
      "Worker",
      [
        "Client", "GRPC", "Sandbox", "Functions", "Telemetry", "Masking", "JSONSchema", "Messages",
        "SystemClock", "Units",
        logging,
      ] + nio),
    module(
      "Carillon", ["Worker", "Client", "GRPC", "Certificates", "Messages", "Units", logging] + nio),
  ])

// The server and the command line.
add(
  "Sources/5-Programs",
  [
    module(
      "Control",
      [
        "MessageSchema", "CLinux", "Certificates", "Client", "Files", "Functions", "GRPC",
        "JSONSchema",
        "JobFiles", "Masking", "Messages", "Sandbox", "Sealing", "SystemClock", "Units", "Worker",
        "YAML",
        arguments,
      ] + nio),
    // The root command, the help, and the commands that need the state machine. They are separate, so
    // that a change to the state machine does not recompile `Control`.
    module(
      "ControlMain",
      [
        "MessageSchema", "Certificates", "Control", "Cron", "Files", "Functions", "JSONSchema",
        "JobImport", "Messages",
        "Client", "GRPC", "Recovery", "Sandbox", "Sealing", "Definitions", "Queries",
        "StateMachine", "Units", "Worker",
        arguments,
      ] + nio),
    program(
      "clusterd",
      [
        "Files", "CLinux", "Node", "Services", "Worker", "Gateway", "Console", "Client", "Sandbox",
        "GRPC",
        "Archives", "Certificates", "Telemetry", "TraceExport", "Messages", "Sealing", "Units",
        arguments, logging,
        metrics,
        .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
        .product(name: "UnixSignals", package: "swift-service-lifecycle"),
      ] + nio),
    .executableTarget(
      name: "clusterctl", dependencies: ["ControlMain", "Sandbox", "CLazyRocksDB", arguments],
      swiftSettings: strict, linkerSettings: startsQuickly),
  ])

// The simulator, fault injection and benchmarks. The product depends on none of these.
add(
  "Sources/6-Lab",
  [
    .target(name: "CFaultLab"),
    .target(name: "CSlowDisk"),
    module("Checkers", ["Units", "Messages"]),
    module("Workload", ["Checkers", "Units", "Messages"]),
    module(
      "Simulator",
      [
        "Replica", "Raft", "Definitions", "Leader", "Queries", "StateMachine", "Scheduler",
        "Journal", "Cron", "Checkers", "Workload",
        "Conversion", "Messages", "Units",
      ]),
    module("RaftScripts", ["Raft", "Messages", "Units"]),
    module(
      "FaultLab",
      [
        "Files", "CFaultLab", "CLinux", "Client", "GRPC", "Certificates", "Storage", "Checkers",
        "Messages",
        "SystemClock", "Units", deque,
      ] + nio),
    program(
      "simulate",
      ["Files", "Simulator", "Checkers", "Raft", "RaftScripts", "Replica", "Units", arguments]),
    program(
      "bench",
      [
        "Files", "CLinux", "FaultLab", "Client", "GRPC", "Certificates", "Masking", "Messages",
        "Raft", "Carillon", "Leader", "Queries", "StateMachine", "SystemClock", "Units", "Worker",
        arguments, logging,
        .product(name: "Histogram", package: "hdrhistogram-swift"),
      ] + nio),
    program("failover", ["FaultLab", "Units", arguments]),
  ])

// The rules for the repository itself. Every other test is in the layer of the target that it tests.
add(
  "Tests",
  [
    tests("TidyTests", ["TestKit"])
  ])

add(
  "Tests/1-Values",
  [
    tests("UnitsTests", ["Units"]),
    tests(
      "MessagesTests", ["TestKit", "MessageSchema", "Messages", "Units"], exclude: ["Fixtures"]),
  ])

add(
  "Tests/2-Core",
  [
    tests(
      "RaftTests", ["TestKit", "Raft", "RaftScripts", "Simulator", "Messages", "Units"],
      exclude: ["Scripts", "JSONScripts"]),
    tests("JournalTests", ["Journal", "Units"], exclude: ["Cases"]),
    tests("JSONSchemaTests", ["TestKit", "JSONSchema", "Messages", "Units"]),
    tests("MaskingTests", ["Masking", "Messages", "Units"]),
    tests("JobImportTests", ["JobImport", "Cron", "Messages", "Units"]),
    tests("CronTests", ["TestKit", "Cron", "Units"], exclude: ["Cases", "Zones"]),
    tests(
      "StateMachineTests",
      [
        "TestKit", "Conversion", "Definitions", "Leader", "Queries", "StateMachine", "Scheduler",
        "ReleasedLog", "MessageSchema",
        "Messages", "Units",
      ]),
    tests(
      "ReleasedLogTests",
      [
        "TestKit", "Conversion", "Definitions", "Queries", "StateMachine", "ReleasedLog",
        "Messages", "Units",
      ],
      exclude: ["Released"]),
    module(
      "ReleasedLog", ["Conversion", "Definitions", "Queries", "StateMachine", "Messages", "Units"]),
    program(
      "record-log",
      [
        "ReleasedLog", "Definitions", "Leader", "Queries", "StateMachine", "Storage", "Journal",
        "Raft", "Messages", "Units",
      ], folder: "RecordLog"),
    tests(
      "SchedulerTests",
      [
        "TestKit", "Scheduler", "Definitions", "Leader", "Queries", "StateMachine", "Cron",
        "Messages", "Units",
      ]),
    tests(
      "ReplicaTests",
      [
        "TestKit", "Replica", "Simulator", "Checkers", "Raft", "Definitions", "Leader", "Queries",
        "StateMachine", "Messages", "Units",
      ]),
  ])

add(
  "Tests/3-IO",
  [
    tests("SystemClockTests", ["SystemClock", "Units"]),
    tests("FilesTests", ["TestKit", "Files", "Units"]),
    tests("StorageTests", ["TestKit", "Storage", "Journal", "Units"]),
    tests(
      "HTTP2Tests",
      ["HTTP2", "Units", .product(name: "NIOEmbedded", package: "swift-nio")] + nio),
    tests("CertificatesTests", ["TestKit", "Certificates", "Units"] + signing),
    tests(
      "GRPCTests",
      [
        "TestKit", "NetworkTestKit", "GRPC", "Certificates", "HTTP2", "Units",
        .product(name: "NIOEmbedded", package: "swift-nio"),
      ] + nio + tls),
    program("grpc-cost", ["GRPC", "Certificates", "Units"] + nio, folder: "GRPCCost"),
    program(
      "grpc-interop", ["GRPC", "Units", arguments] + nio, folder: "GRPCInterop",
      exclude: ["testing.proto"]),
    program("log-start", ["Storage", "Journal", "Units"], folder: "LogStart"),
    tests(
      "TelemetryTests",
      [
        "TestKit", "Telemetry", "TraceExport", "Curl", "SystemClock", "Units", logging, metrics,
        http1,
      ] + nio),
    tests("FunctionsTests", ["TestKit", "Functions", "Sandbox", "Units"]),
    tests("NotificationsTests", ["Notifications", "Messages", "Units"]),
    tests(
      "OpenIDTests",
      [
        "OpenID", "Curl", "Messages", "Units",
        .product(name: "CryptoExtras", package: "swift-crypto"),
      ]
        + signing),
    tests("ArchivesTests", ["TestKit", "Archives", "Units"]),
    tests(
      "YAMLTests",
      ["TestKit", "YAML", "Definitions", "Queries", "StateMachine", "Messages", "Units"]),
    tests("SandboxTests", ["TestKit", "CLinux", "Sandbox", "SandboxHost", "Units"]),
    program("SandboxHost", ["Sandbox"]),
  ])

add(
  "Tests/4-Runtime",
  [
    // SwiftPM recompiles a target only for its direct dependencies, so the re-exported ones are listed.
    program("library-example", ["Carillon", "Messages", "Units"], folder: "LibraryExample"),
    program("scripted-worker", ["Carillon", "Messages", "Units"], folder: "ScriptedWorker"),
    program(
      "flips",
      [
        "Node", "Raft", "Storage", "Journal", "Queries", "StateMachine", "Messages", "GRPC",
        "Units", logging,
      ] + nio, folder: "Flips"),
    tests(
      "NodeTests",
      [
        "TestKit", "Node", "Replica", "Raft", "Definitions", "Leader", "Queries", "StateMachine",
        "Journal", "Storage", "GRPC",
        "Certificates", "Telemetry", "Messages", "Units", logging, metrics,
        "NetworkTestKit", "NodeTestKit",
        .product(name: "NIOEmbedded", package: "swift-nio"),
      ] + nio),
    tests(
      "ServicesTests",
      [
        "TestKit", "Services", "Node", "Replica", "Raft", "GRPC", "Certificates", "Messages",
        "Definitions", "Leader", "Queries", "StateMachine", "Cron", "Telemetry", "SystemClock",
        "Notifications", "Sealing", "Units",
        logging,
        metrics,
        "NetworkTestKit", "NodeTestKit",
      ] + nio),
    tests(
      "RecoveryTests",
      [
        "TestKit", "Recovery", "Services", "Node", "Replica", "Raft", "Definitions", "Queries",
        "StateMachine", "Journal",
        "Storage", "Client", "GRPC", "Messages", "Units", logging,
        "NetworkTestKit", "NodeTestKit",
      ] + nio),
    tests(
      "ClientTests",
      ["TestKit", "NetworkTestKit", "Client", "GRPC", "Certificates", "Messages", "Units"] + nio
    ),
    tests(
      "GatewayTests",
      [
        "TestKit", "NetworkTestKit", "Gateway", "Client", "GRPC", "Certificates", "Messages",
        "MessageSchema", "Telemetry", "Units", logging,
      ] + http + nio),
    tests("ConsoleTests", ["TestKit", "Console", "Masking", "Messages", "Units"]),
    tests(
      "WorkerTests",
      [
        "TestKit", "Worker", "Sandbox", "SandboxHost", "Client", "GRPC", "Masking", "Messages",
        "Units",
        "Archives", "Telemetry", "NetworkTestKit", logging,
      ] + nio),
  ])

add(
  "Tests/5-Programs",
  [
    tests("AdviceTests", ["TestKit", "Control", "ControlMain", "clusterd", arguments]),
    tests(
      "ControlTests",
      [
        "TestKit", "Control", "ControlMain", "Console", "Client", "GRPC", "Certificates",
        "Messages", "Units",
        "MessageSchema", "Definitions", "Queries", "StateMachine", "YAML", arguments,
      ]),
    tests(
      "ProcessTests",
      [
        "TestKit", "NetworkTestKit", "Client", "GRPC", "Certificates", "Messages", "Checkers",
        "Carillon", "Units", logging,
      ] + nio),
  ])

add(
  "Tests/6-Lab",
  [
    module("HistoryReader", ["Checkers", "Messages", "Units"]),
    tests(
      "SimulatorTests",
      [
        "TestKit", "HistoryReader", "Simulator", "Checkers", "Replica", "Raft", "Definitions",
        "Leader", "Queries", "StateMachine", "Journal", "Messages", "Units",
      ]),
    program(
      "fuzz",
      [
        "Cron", "GRPC", "JobImport", "Journal", "JSONSchema", "Definitions", "Leader", "Queries",
        "StateMachine", "Messages", "Units",
        "YAML",
        .product(name: "NIOEmbedded", package: "swift-nio"),
      ] + nio, folder: "Fuzz"),
    tests("WorkloadTests", ["Workload", "Checkers", "Messages", "Units"]),
    tests(
      "CheckersTests", ["TestKit", "HistoryReader", "Checkers", "Cron", "Messages", "Units"],
      exclude: ["Cases"]),
    tests("FaultLabTests", ["TestKit", "FaultLab", "Checkers", "GRPC", "Units"] + nio),
  ])

// Shared fixtures. There are three kits, so that a test builds no more than it uses.
add(
  "Tests/Support",
  [
    module("TestKit", ["Units"]),
    module(
      "NetworkTestKit",
      ["TestKit", "Client", "GRPC", "Certificates", "Messages", "Units", logging]
        + nio),
    module(
      "NodeTestKit",
      ["TestKit", "NetworkTestKit", "Services", "Node", "GRPC", "Units", logging]
        + nio),
  ])

// A keeper runs without most shared libraries, so it cannot bind symbols lazily (see Shrink.c).
for target in package.targets where ["clusterd", "SandboxHost"].contains(target.name) {
  target.linkerSettings = [.unsafeFlags(["-Xlinker", "-z", "-Xlinker", "now"])]
}

// MARK: Smaller builds

/// What a test target runs without importing it.
let startedBy = [
  "ProcessTests": [
    "clusterd", "clusterctl", "failover", "library-example", "scripted-worker", "CSlowDisk",
  ]
]

/// Removes the targets and products that `roots` do not need.
@MainActor func keepOnly(_ roots: [String]) {
  var targets: Set<String> = []
  var pending = roots
  while let name = pending.popLast() {
    guard targets.insert(name).inserted else { continue }
    pending += startedBy[name] ?? []
    for dependency in package.targets.first(where: { $0.name == name })?.dependencies ?? [] {
      switch dependency {
      case .byNameItem(let name, _), .targetItem(let name, _): pending.append(name)
      default: break
      }
    }
  }
  package.targets.removeAll { !targets.contains($0.name) }
  package.products.removeAll {
    !targets.isSuperset(of: ($0 as? Product.Library)?.targets ?? [$0.name])
  }
}

/// Removes the packages that no remaining target uses, so that they are not even fetched.
@MainActor func dropUnusedPackages() {
  let used = package.targets.flatMap(\.dependencies).compactMap { dependency -> String? in
    guard case .productItem(_, let package, _, _) = dependency else { return nil }
    return package
  }
  package.dependencies.removeAll { dependency in
    guard case .sourceControl(_, let url, _) = dependency.kind else { return false }
    return !used.contains { url.hasSuffix("/\($0)") || url.hasSuffix("/\($0).git") }
  }
}

// `tools/build` sets these variables. SwiftPM builds either one product or all of them, so a build of
// several products removes the others from the package.
if let target = Context.environment["CARILLON_ONLY_TARGET"] {
  keepOnly([target])
  dropUnusedPackages()
} else if let roots = Context.environment["CARILLON_ROOTS"] {
  keepOnly(
    roots.split(separator: " ").flatMap { root in
      root == "tests"
        ? package.targets.filter(\.isTest).map(\.name)
        : (package.products.first { $0.name == root } as? Product.Library)?.targets ?? [
          String(root)
        ]
    })
}
