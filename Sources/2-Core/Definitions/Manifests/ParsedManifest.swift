public import Messages
public import Units

/// The result of parsing a manifest, which is most of the work of applying a module. It depends only on
/// the text and the machine version, so the leader computes it on another thread.
public struct ParsedManifest: Sendable {
  package let bytes: Bytes
  package let version: UInt32
  package let result: Result<Manifest, Refusal>

  public init(_ bytes: Bytes, at version: UInt32) {
    self.bytes = bytes
    self.version = version
    result = Result { () throws(Refusal) in try Manifest(unnamed: bytes, at: version) }
  }

  /// Why the manifest is invalid, whatever the cluster's state.
  public var refusal: Refusal? {
    if case .failure(let refusal) = result { refusal } else { nil }
  }

  /// The manifest's jobs and listeners, or none if it is invalid. A listener may lack its name.
  public var jobs: [Job] {
    guard let manifest = try? result.get() else { return [] }
    return manifest.handlers.map(\.definition.message)
      + manifest.subscriptions.map(\.definition.message)
  }
}
