import Definitions
public import Units

/// A replaced version of a module. Its manifest is kept in the store rather than in memory, and its
/// bundle is kept too, so a rollback needs no upload.
public struct PastModule: Sendable, Hashable {
  /// The value of `ModuleState.number` when this version was replaced. Together with the module's
  /// id, it forms the store key of the manifest.
  public var number: UInt64
  /// The version string in the manifest.
  public var release: String
  public var bundle: ContentHash
  /// The hash of the manifest.
  public var hash: Hash128
  public var applied: Instant
  public var author: String

  func write(to record: inout RecordWriter) {
    record.number(number)
    record.text(release)
    record.content(bundle)
    record.hash(hash)
    record.time(applied)
    record.text(author)
  }

  init(from record: inout RecordReader) {
    number = record.number()
    release = record.text()
    bundle = record.content()
    hash = record.hash()
    applied = record.time()
    author = record.text()
  }

  init(_ module: ModuleState) {
    number = module.number
    release = module.release
    bundle = module.bundle
    hash = Hash128(of: module.manifest)
    applied = module.applied == .epoch ? module.updated : module.applied
    author = module.applied == .epoch ? module.creator : module.appliedBy
  }
}

extension ModuleState {
  /// The maximum number of past versions that are kept for rollbacks.
  static let maxPast = 5

  /// The bundles of the current version and of the past ones.
  package var bundles: [ContentHash] { [bundle] + history.map(\.bundle) }
}

extension StateMachine {
  /// Adds `old`, which `module` replaces, to the history for rollbacks. A past version that equals
  /// `module` is removed.
  func keep(_ old: ModuleState, in module: inout ModuleState, _ output: inout ApplyOutput) {
    let hash = Hash128(of: module.manifest)
    var history = [PastModule(old)] + old.history
    output.insert(Keys.key(.moduleVersion, module.id.rawValue, old.number), old.manifest)
    var kept: [PastModule] = []
    while let past = history.first {
      history.removeFirst()
      if kept.count < ModuleState.maxPast && (past.hash != hash || past.bundle != module.bundle) {
        kept.append(past)
      } else {
        output.delete(Keys.key(.moduleVersion, module.id.rawValue, past.number))
      }
    }
    module.history = kept
  }

  /// The oldest past version whose bundle is used only by past versions. It is dropped when the
  /// limit on bundles is reached.
  var unusedVersion: PastModule? {
    let used = Set(
      modules.modules.map(\.bundle)
        + jobs.versions.filter { $0.job >= 0 }.map(\.definition.bundle) + [.zero])
    return modules.modules.flatMap(\.history).filter { !used.contains($0.bundle) }
      .min { ($0.applied, $0.bundle) < ($1.applied, $1.bundle) }
  }

  /// Removes every past version that uses the bundle of `unused`, and the bundle itself.
  mutating func deleteVersions(withBundleOf unused: PastModule, _ output: inout ApplyOutput) {
    for index in modules.modules.indices {
      let module = modules.modules[index]
      guard module.history.contains(where: { $0.bundle == unused.bundle }) else { continue }
      for past in module.history where past.bundle == unused.bundle {
        output.delete(Keys.key(.moduleVersion, module.id.rawValue, past.number))
      }
      modules.modules[index].history.removeAll { $0.bundle == unused.bundle }
      output.put(Keys.key(.module, module.id), modules.modules[index].encoded())
    }
    dropBundle(unused.bundle, &output)
  }
}
