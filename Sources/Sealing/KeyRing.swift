public import Units

/// Why a key file cannot be used or a value cannot be opened. It never quotes either.
public struct KeyProblem: Error, Hashable, Sendable, CustomStringConvertible {
  public let description: String

  init(_ description: String) { self.description = description }
}

/// What a node found in its key file.
public struct KeyRing: Sendable {
  /// In the file's order; empty if there is a problem.
  public private(set) var keys: [SecretKey] = []
  public private(set) var problem: KeyProblem?
  private var path = ""

  private static let noFile = KeyProblem(
    "no key file is set: make one with 'clusterctl secret key new FILE', and give the same to every "
      + "node with --key-file or CARILLON_KEY_FILE")

  /// May wait for the disk.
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

  /// - Parameter id: nil for the file's last key.
  public func key(_ id: KeyID?) throws(KeyProblem) -> SecretKey {
    if let key = keys.last(where: { id == nil || $0.id == id }) { return key }
    throw problem
      ?? KeyProblem(
        "the key file \(path) lacks the key \(id?.description ?? ""); it has "
          + ids.map(\.description).joined(separator: ", "))
  }

  public func open(_ sealed: SealedValue, named name: String) throws(KeyProblem) -> Bytes {
    guard let value = try key(sealed.key).open(sealed, named: name) else {
      throw KeyProblem("its stored value is damaged: set it again")
    }
    return value
  }
}
