import APISchema
import Messages

/// The update mask of a PATCH: the fields that its body names.
enum PatchMask {
  /// Only a job has messages whose members can change one by one.
  static func namesMembers(in type: MessageType) -> Bool { type.name == Job.typeName }

  /// The paths in the names of the proto, sorted. `BodyReader` has accepted the body.
  static func paths(of body: JSONSlice, as type: MessageType, in schema: Schema) -> [String] {
    // An empty mask would replace the whole resource, and this path changes nothing.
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
