import MessageSchema
import Messages
import Units

/// Assembles the gRPC request of a method from the parts of an HTTP request.
struct RequestBuilder {
  private let route: Route
  private let encoder: FieldEncoder
  private let draft = Draft()
  /// The paths of the fields in the body of a PATCH.
  private var patched: [String] = []

  init(_ route: Route, in schema: Schema) {
    self.route = route
    var encoder = FieldEncoder(schema: schema)
    if case .field(let field) = route.body { encoder.resource = schema.type(of: field) }
    self.encoder = encoder
  }

  func encoded() -> Bytes { draft.encoded() }

  mutating func add(body: Bytes, isForm: Bool = false) throws(Failure) {
    let place = Place(name: "body")
    var (type, target) = (route.request, draft)
    if case .field(let field) = route.body, let resource = encoder.resource {
      // An update without a body would clear the resource.
      guard !body.isEmpty else {
        throw place.failure(
          "the request body is empty: send the \(resource.shortName) as a JSON object")
      }
      (type, target) = (resource, try draft.child(field, at: place))
    }
    guard !body.isEmpty else { return }
    func parse() throws(Failure) -> JSONSlice {
      do { return try JSONSlice(validating: body) } catch { throw error.failure(field: "body") }
    }
    if let field = route.jsonBody {
      if !isForm, !route.isHook || (try? JSON.validate(JSON.repaired(hookBody: body))) == nil {
        _ = try parse()
      }
      var bytes = Bytes()
      bytes.appendField(field.number, content: body)
      return try draft.set(field, to: bytes, at: place)
    }
    let object = try parse()
    guard object.kind == .object else {
      throw place.failure("expected an object, found \(object.kind.rawValue)")
    }
    try BodyReader(encoder: encoder, isPatch: route.verb == .patch).read(
      object, as: type, into: target)
    if route.verb == .patch { patched = PatchMask.paths(of: object, as: type, in: encoder.schema) }
  }

  /// Adds the values of the path's variables. It must be called after `add(body:)`.
  func add(path values: [ArraySlice<UInt8>]) throws(Failure) {
    for (variable, value) in zip(route.variables, values) {
      let place = Place(prefix: "the path's ", name: variable.name)
      let text = try RequestTarget.decode(value, at: place)
      let holder = try draft.holder(of: variable, at: place)
      if !variable.parents.isEmpty, try setReference(text, in: holder, at: place) { continue }
      let value = try encoder.encode(text, as: variable, at: place)
      do throws(Failure) {
        try holder.set(variable.field, to: value, at: place)
      } catch {
        var failure = error
        let isUpdate = route.verb == .patch || (route.verb == .put && !variable.parents.isEmpty)
        if isUpdate { failure.message += "; resources cannot be renamed" }
        throw failure
      }
    }
  }

  /// Handles an update whose path identifies the resource by ID, or a schedule as `job/name`, while
  /// the body has the plain name. Returns whether the path has one of these forms.
  private func setReference(_ text: String, in resource: Draft, at place: Place) throws(Failure)
    -> Bool
  {
    guard let type = encoder.resource, let name = type["name"] else { return false }
    func set(_ field: Field, _ text: some StringProtocol) throws(Failure) {
      var bytes = Bytes()
      bytes.appendField(field.number, content: text.utf8)
      try resource.set(field, to: bytes, at: place)
    }
    let job = type.name == Schedule.typeName ? type["job"] : nil
    let isID = RecordID(text: text)?.text == text
    // The node prefers a schedule's ID to its name, but the path must determine which schedule is
    // updated.
    if job != nil, !isID, let id = type["id"] { resource.remove(id) }
    if let job, let slash = text.firstIndex(of: "/") {
      try set(job, text[..<slash])
      try set(name, text[slash...].dropFirst())
      return true
    }
    guard job != nil || type.name == Job.typeName, isID, let id = type["id"]
    else { return false }
    try set(id, text)
    // Remove these fields, because the node would use them to find the resource, and an update
    // cannot change them.
    resource.remove(name)
    if let job { resource.remove(job) }
    return true
  }

  func add(query parameters: [RequestTarget.Parameter]) throws(Failure) {
    for (index, parameter) in parameters.enumerated() {
      let place = Place(name: parameter.name)
      guard let spelling = encoder.schema.spelling(of: parameter.name, in: route.request),
        route.isInQuery(spelling)
      else {
        // Senders add their own parameters. A misspelled dry run must not publish an event.
        let meansDryRun =
          parameter.name.lowercased().hasPrefix("validate")
          || Suggestion.nearest(
            to: parameter.name.prefix(bytes: 32), in: ["validateOnly", "dryRun"]) != nil
        if route.isHook, !meansDryRun { continue }
        throw place.failure("unknown query parameter; \(knownParameters)")
      }
      let value = try encoder.encode(parameter.value, as: spelling, at: place)
      let holder = try draft.holder(of: spelling, at: place)
      if spelling.field.options.isRepeated {
        try holder.append(value, to: spelling.field, at: place)
      } else if parameters[..<index].contains(where: { $0.name == parameter.name }) {
        throw place.failure("the parameter is given more than once")
      } else {
        try holder.set(spelling.field, to: value, at: place)
      }
    }
    try addPatchMask()
  }

  /// Adds the update mask that the body implies, unless the query has an explicit mask.
  private func addPatchMask() throws(Failure) {
    guard !patched.isEmpty, let mask = route.request.spellings["update_mask"],
      !draft.has(mask.field)
    else { return }
    let place = Place(name: "body")
    draft.remove(mask.field)
    try draft.set(
      mask.field, to: encoder.encode(patched.joined(separator: ","), as: mask, at: place), at: place
    )
  }

  /// Sets a numeric field from a header.
  func add(_ value: UInt64, to field: Field, header: String) throws(Failure) {
    var bytes = Bytes()
    bytes.appendField(field.number, varint: value)
    try draft.set(field, to: bytes, at: Place(name: header))
  }

  private var knownParameters: String {
    if case .whole = route.body { return "this request takes its fields in the body" }
    let names = encoder.schema.parameters(of: route).map(\.name)
    return "valid parameters: "
      + (names.isEmpty ? "none" : names.joined(separator: ", "))
  }
}
