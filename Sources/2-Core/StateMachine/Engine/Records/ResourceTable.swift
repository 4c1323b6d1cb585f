package import Definitions
package import Units

/// A record that users create, name, update and delete.
package protocol StoredResource: Sendable {
  static var keyKind: Keys.Kind { get }
  static var kind: Refusal.ResourceKind { get }

  /// A resource's id and name never change.
  var id: RecordID { get }
  var name: String { get }
  /// Increases each time a user changes the resource.
  var version: UInt64 { get }

  func encoded() -> Bytes
  init?(_ id: RecordID, _ bytes: Bytes)
}

/// Holds the resources of one kind, and implements the checks and storage that all kinds share.
package struct ResourceTable<Resource: StoredResource>: Sendable {
  /// The resources, sorted by id as pagination requires.
  package private(set) var all: [Resource] = []
  private var ids: [String: RecordID] = [:]

  /// After changing a stored field of a resource, the caller must call `write`.
  package subscript(index: Int) -> Resource {
    _read { yield all[index] }
    _modify { yield &all[index] }
  }

  package func index(of id: RecordID) -> Int? {
    let index = all.lowerBound(where: { $0.id < id })
    return index < all.count && all[index].id == id ? index : nil
  }

  package func index(named name: String) -> Int? { ids[name].flatMap(index(of:)) }

  package func index(nameOrID text: String) -> Int? {
    index(named: text) ?? RecordID(text: text).flatMap(index(of:))
  }

  /// Returns the index of the resource that a request identifies by name or id.
  ///
  /// - Parameter version: the version that the resource must have; 0 accepts any version.
  package func find(_ text: String, field: String, expecting version: UInt64 = 0) throws(Refusal)
    -> Int
  {
    guard !text.isEmpty else { throw .required(field) }
    guard let index = index(nameOrID: text) else { throw .notFound(Resource.kind, name: text) }
    guard version == 0 || version == all[index].version else {
      throw .versionMismatch(
        Resource.kind, name: all[index].name, has: all[index].version, expected: version)
    }
    return index
  }

  func checkNew(_ name: String, maxCount: Int) throws(Refusal) {
    if let id = ids[name] { throw .exists(Resource.kind, name: name, id: id) }
    guard all.count < maxCount else { throw .quota(Resource.kind, count: all.count) }
  }

  /// - Precondition: the resource's id is higher than all others.
  @discardableResult
  mutating func insert(_ resource: Resource, _ output: inout ApplyOutput) -> Int {
    append(resource)
    write(all.count - 1, &output)
    return all.count - 1
  }

  func write(_ index: Int, _ output: inout ApplyOutput) {
    output.put(Keys.key(Resource.keyKind, all[index].id), all[index].encoded())
  }

  mutating func remove(at index: Int, _ output: inout ApplyOutput) {
    let resource = all.remove(at: index)
    ids[resource.name] = nil
    output.delete(Keys.key(Resource.keyKind, resource.id))
  }

  /// Returns false if the record cannot be read.
  mutating func load(_ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
    guard let id = key.number(), let resource = Resource(RecordID(id), value) else { return false }
    append(resource)
    return true
  }

  var memoryLines: [String] {
    all.map { "\(Resource.kind.name) \($0.name) \($0.id) \(Hash128(of: $0.encoded()))" }
  }

  private mutating func append(_ resource: Resource) {
    all.append(resource)
    ids[resource.name] = resource.id
  }
}
