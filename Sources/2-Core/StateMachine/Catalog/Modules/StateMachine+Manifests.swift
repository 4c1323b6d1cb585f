public import Definitions
package import Messages

extension StateMachine {
  static let maxParsedManifests = 8

  /// Lets the leader's checks and apply skip parsing this manifest. The cache is not replicated, and
  /// changes no result: a manifest that is not in it is parsed when it is needed.
  public mutating func cache(_ parsed: ParsedManifest) {
    parsedManifests.removeAll { $0.bytes == parsed.bytes }
    if parsedManifests.count == StateMachine.maxParsedManifests { parsedManifests.removeFirst() }
    parsedManifests.append(parsed)
  }

  package func manifest(of request: ApplyModuleRequest) throws(Refusal) -> Manifest {
    let cached = parsedManifests.last { $0.version == version && $0.bytes == request.manifest }
    var manifest = try (cached ?? ParsedManifest(request.manifest, at: version)).result.get()
    try manifest.completeNames(
      since: modules.index(ofName: manifest.name).map { modules.modules[$0].subscriptions } ?? [])
    if let team = access.teams.owner(of: manifest.name) { manifest.useQueue(ofTeam: team) }
    return manifest
  }
}
