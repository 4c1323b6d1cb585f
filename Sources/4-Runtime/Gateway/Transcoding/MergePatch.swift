import MessageSchema
import Messages
import Units

/// A body of type `application/merge-patch+json` (RFC 7396). A merge patch merges objects at every
/// depth, whereas the node replaces each field in an update mask as a whole. So this type merges
/// the objects in such fields with the resource's current values.
struct MergePatch {
  static let contentType = "application/merge-patch+json"

  private let patch: JSONSlice
  private let type: MessageType
  private let schema: Schema

  /// Returns nil if the body has no object to merge, and so is equivalent to a plain PATCH.
  init?(_ patch: JSONSlice, of type: MessageType, in schema: Schema) {
    (self.patch, self.type, self.schema) = (patch, type, schema)
    guard patch.kind == .object, hasObject(patch, as: type) else { return nil }
  }

  /// Returns the body of a plain PATCH that has the same effect on `resource`.
  func applied(to resource: JSONSlice?) -> Bytes {
    var output = JSONOutput()
    writeMasked(patch, over: resource, as: type, to: &output)
    return output.bytes
  }

  private func hasObject(_ patch: JSONSlice, as type: MessageType) -> Bool {
    members(of: patch, as: type).contains { member in
      guard member.value.kind == .object else { return false }
      return maskedType(member, in: type).map { hasObject(member.value, as: $0) } ?? true
    }
  }

  /// Writes an object whose members the update mask names individually. It contains only the
  /// patch's members, including nulls.
  private func writeMasked(
    _ patch: JSONSlice, over old: JSONSlice?, as type: MessageType, to output: inout JSONOutput
  ) {
    let old = values(members(of: old, as: type))
    output.put("{")
    for member in members(of: patch, as: type) {
      begin(member, &output)
      if member.value.kind == .object, let inner = maskedType(member, in: type) {
        writeMasked(member.value, over: old[member.key], as: inner, to: &output)
      } else {
        writeMerged(member, over: old[member.key], to: &output)
      }
    }
    output.put("}")
  }

  /// Implements the algorithm of RFC 7396, section 2. Members keep their order, so a retry produces
  /// the same bytes.
  private func writeMerged(_ patch: Member, over old: JSONSlice?, to output: inout JSONOutput) {
    guard patch.value.kind == .object else {
      output.bytes += patch.value.bytes
      return
    }
    let (before, changes) = (
      members(of: old, as: patch.type), members(of: patch.value, as: patch.type)
    )
    var pending = values(changes)
    let changed = Set(pending.keys)
    output.put("{")
    for (index, member) in (before + changes).enumerated() {
      guard changed.contains(member.key) else {
        begin(member, &output)
        output.bytes += member.value.bytes
        continue
      }
      guard let value = pending.removeValue(forKey: member.key), value.kind != .null else {
        continue
      }
      begin(member, &output)
      writeMerged(
        Member(key: member.key, value: value, type: member.type),
        over: index < before.count ? member.value : nil, to: &output)
    }
    output.put("}")
  }

  private struct Member {
    /// The key, or the JSON name for a field. It is stored as bytes because Swift treats
    /// canonically equivalent strings as equal.
    var key: Bytes
    var value: JSONSlice
    /// The member's message type, or nil if it is not a field that holds a message.
    var type: MessageType?
  }

  private func members(of object: JSONSlice?, as type: MessageType?) -> [Member] {
    guard let object, object.kind == .object else { return [] }
    var (parts, found) = (object.parts, [Member]())
    while let (key, value) = parts.nextMember() {
      let field = type?[key] ?? type?.fields.first { $0.jsonName == key }
      found.append(
        Member(
          key: Bytes((field?.jsonName ?? key).utf8), value: value, type: field.flatMap(schema.type))
      )
    }
    return found
  }

  private func values(_ members: [Member]) -> [Bytes: JSONSlice] {
    Dictionary(members.map { ($0.key, $0.value) }) { _, last in last }
  }

  private func maskedType(_ member: Member, in type: MessageType) -> MessageType? {
    PatchMask.namesMembers(in: type) ? member.type : nil
  }

  private func begin(_ member: Member, _ output: inout JSONOutput) {
    output.separate()
    output.string(member.key[...])
    output.put(":")
  }
}
