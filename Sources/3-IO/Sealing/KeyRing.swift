public import Units

/// The reason why a key file cannot be used or a value cannot be decrypted. It never quotes a key
/// or a value.
public struct KeyProblem: Error, Hashable, Sendable, CustomStringConvertible {
  public let description: String

  init(_ description: String) { self.description = description }
}

/// The keys that a node read from its key file.
public struct KeyRing: Sendable {
  /// The keys in file order, or empty if there is a problem.
  public private(set) var keys: [SecretKey] = []
  public private(set) var problem: KeyProblem?
  private var path = ""

  private static let noFile = KeyProblem(
    """
    no key file is configured: create one with 'clusterctl secret key new FILE', and give every \
    node a copy with --key-file or CARILLON_KEY_FILE
    """)

  /// Reads the key file, which blocks on disk I/O.
  public init(reading path: String?) {
    do throws(KeyProblem) {
      guard let path else { throw KeyRing.noFile }
      self.path = path
      keys = try KeyFile(path).read()
    } catch {
      problem = error
    }
  }

  public var ids: [KeyID] { keys.map(\.id) }

  /// Returns the key with this ID, or the file's last key if `id` is nil.
  public func key(_ id: KeyID?) throws(KeyProblem) -> SecretKey {
    if let key = keys.last(where: { id == nil || $0.id == id }) { return key }
    throw problem
      ?? KeyProblem(
        "the key file \(path) does not contain key \(id?.description ?? ""); it contains "
          + ids.map(\.description).joined(separator: ", "))
  }

  public func open(_ sealed: SealedValue, named name: String) throws(KeyProblem) -> Bytes {
    guard let value = try key(sealed.key).open(sealed, named: name) else {
      throw KeyProblem("the secret's stored value is corrupt: set it again")
    }
    return value
  }
}
