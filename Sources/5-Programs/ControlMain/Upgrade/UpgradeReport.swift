internal import Messages
internal import Units

/// The changes that the upgrade to this release will make.
struct UpgradeReport {
  struct Entry {
    var name: String
    var source: JobSource
    var findings: [JobFinding]

    func has(_ kind: JobFinding.Kind) -> Bool { findings.contains { $0.kind == kind } }

    /// An imported job has no definition that needs the migration's keys.
    var needsAction: Bool { source != .imported || has(.changes) }
  }

  let origin: String
  let machineVersion: UInt32
  let isUpgraded: Bool
  let jobCount: Int
  private(set) var cluster: [ClusterFinding] = []
  /// The jobs that have findings, sorted by name.
  private(set) var jobs: [Entry] = []
  /// The jobs that still warn about an upgrade that has already happened.
  private(set) var changedJobs: [String] = []

  init(_ input: UpgradeInput) {
    (origin, machineVersion) = (input.origin, input.machineVersion)
    (isUpgraded, jobCount) = (input.isUpgraded, input.jobs.count)
    guard !isUpgraded else {
      changedJobs = input.jobs.values.filter { $0.hasWarning(.changedByUpgrade) }.map(\.name)
        .sorted()
      return
    }
    cluster = ClusterFinding.all(of: input)
    jobs = input.migratedJobs
      .map { Entry(name: $0.old.name, source: $0.source, findings: JobFinding.all(of: $0)) }
      .filter { !$0.findings.isEmpty }
  }

  var needsAction: Bool {
    cluster.contains(where: \.needsAction) || jobs.contains(where: \.needsAction)
  }

  var json: JSON {
    .fields([
      "release": .string(Release.version), "machineVersion": .number("\(machineVersion)"),
      "upgraded": .bool(isUpgraded), "actionNeeded": .bool(needsAction),
      "checkedJobs": .number("\(jobCount)"), "cluster": .array(cluster.map(\.json)),
      "jobs": .array(jobs.map(\.json)), "changedByUpgrade": .array(changedJobs.map { .string($0) }),
    ])
  }
}

extension UpgradeReport.Entry {
  fileprivate var json: JSON {
    .fields([
      "name": .string(name), "source": .string(source.fields.kind),
      "sourceName": .string(source.fields.name), "actionNeeded": .bool(needsAction),
      "applyRejected": .bool(has(.rejected)), "findings": .array(findings.map(\.json)),
    ])
  }
}

extension JobFinding {
  fileprivate var json: JSON {
    .fields([
      "kind": .string(kind.rawValue), "step": .string(step), "key": .string(key),
      "value": value ?? .null, "message": .string(text),
    ])
  }
}

extension ClusterFinding {
  fileprivate var json: JSON {
    .fields([
      "code": .string(code), "actionNeeded": .bool(needsAction), "message": .string(text),
      "subjects": .array(subjects.map { .string($0) }),
    ])
  }
}

extension JSON {
  fileprivate static func fields(_ pairs: KeyValuePairs<String, JSON>) -> JSON {
    .object(pairs.map { Member($0.key, $0.value) })
  }
}
