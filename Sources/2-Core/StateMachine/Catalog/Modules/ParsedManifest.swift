public import Messages
public import Units

/// The result of parsing a manifest, which is most of the work of applying a module. It depends only on
/// the text and the machine version, so the leader computes it on another thread.
public struct ParsedManifest: Sendable {
  fileprivate let bytes: Bytes
  fileprivate let version: UInt32
  fileprivate let result: Result<Manifest, Refusal>

  public init(_ bytes: Bytes, at version: UInt32) {
    self.bytes = bytes
    self.version = version
    result = Result { () throws(Refusal) in try Manifest(unnamed: bytes, at: version) }
  }

  /// The manifest's jobs and listeners, or none if it is invalid. A listener may lack its name.
  public var jobs: [Job] {
    guard let manifest = try? result.get() else { return [] }
    return manifest.handlers.map(\.definition.message)
      + manifest.subscriptions.map(\.definition.message)
  }
}

extension StateMachine {
  static let maxParsedManifests = 8

  /// Lets the leader's checks and apply skip parsing this manifest. The cache is not replicated, and
  /// changes no result: a manifest that is not in it is parsed when it is needed.
  public mutating func cache(_ parsed: ParsedManifest) {
    parsedManifests.removeAll { $0.bytes == parsed.bytes }
    if parsedManifests.count == StateMachine.maxParsedManifests { parsedManifests.removeFirst() }
    parsedManifests.append(parsed)
  }

  func manifest(of request: ApplyModuleRequest) throws(Refusal) -> Manifest {
    let cached = parsedManifests.last { $0.version == version && $0.bytes == request.manifest }
    var manifest = try (cached ?? ParsedManifest(request.manifest, at: version)).result.get()
    try manifest.completeNames(
      since: modules.index(ofName: manifest.name).map { modules.modules[$0].subscriptions } ?? [])
    if let team = access.teams.owner(of: manifest.name) { manifest.useQueue(ofTeam: team) }
    return manifest
  }
}
