import MessageSchema
import Messages

/// Derives the update mask of a PATCH from the fields in its body.
enum PatchMask {
  /// Returns whether a mask may name the members of nested messages individually, which is true
  /// only for a job.
  static func namesMembers(in type: MessageType) -> Bool { type.name == Job.typeName }

  /// Returns the sorted paths, with the proto's field names. `BodyReader` must have accepted the
  /// body.
  static func paths(of body: JSONSlice, as type: MessageType, in schema: Schema) -> [String] {
    // An empty mask would replace the whole resource, so always include this path, which changes
    // nothing.
    var paths: Set<String> = ["name"]
    var parts = body.parts
    while let (key, value) = parts.nextMember() {
      guard let spelling = type.spellings[key], !spelling.field.options.isOutputOnly else {
        continue
      }
      let path = (spelling.parents + [spelling.field]).map(\.name).joined(separator: ".")
      guard namesMembers(in: type), value.kind == .object,
        let inner = schema.type(of: spelling.field)
      else {
        paths.insert(path)
        continue
      }
      var members = value.parts
      while let (key, _) = members.nextMember() {
        if let member = inner.spellings[key] { paths.insert("\(path).\(member.field.name)") }
      }
    }
    return paths.sorted()
  }
}
