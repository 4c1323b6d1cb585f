import Messages

/// The forms that create, edit and delete a named resource.
enum ResourceForms<Resource: EditableResource> {
  static func create(_ context: RequestContext) async throws -> Form {
    let rows = Resource.visibleRows(for: nil, context)
    let name = Field("name", "Name", hint: Resource.nameHint).required
    var form = Form(
      "New \(Resource.displayNoun)", [name] + rows.map { $0.field(Resource()) }, context,
      back: Resource.home
    )
    form.command = rows.command(
      CLICommand(noun: Resource.noun, "create", [form["name"]]), form.values)
    return form.submits("Create") { values in
      var record = try rows.read(values, into: Resource())
      record.name = values.text("name")
      try await record.create(context)
      return .done("Created.", at: record.link)
    }
  }

  static func edit(_ context: RequestContext) async throws -> Form {
    let stored = try await Resource.find(context)
    let rows = Resource.visibleRows(for: stored, context)
    var form = Form(
      "Edit \(Resource.displayNoun) \(stored.name)", rows.map { $0.field(stored) }, context,
      back: stored.link)
    (form.about, form.version) = (stored.editing, stored.version)
    form.command = rows.command(
      CLICommand(noun: Resource.noun, "update", [stored.name]), form.values)
    return form.submits("Save") { values in
      let mask = Set(values.changed.map { String($0.prefix { $0 != "." }) }).sorted()
      // An empty mask would mean every field.
      guard !mask.isEmpty else { return .done("No changes to save.", at: stored.link) }
      try await rows.read(values, into: stored).update(mask, version: values.version, context)
      return .done("Saved.", at: stored.link)
    }
  }

  static func delete(_ context: RequestContext) async throws -> Form {
    let stored = try await Resource.find(context)
    var form = Form("Delete \(Resource.displayNoun) \(stored.name)", [], context, back: stored.link)
    (form.about, form.destroys, form.version) = (stored.deletion, true, stored.version)
    form.command = CLICommand(noun: Resource.noun, "delete", [stored.name])
    return form.submits("Delete") { values in
      try await stored.delete(version: values.version, context)
      return .done("Deleted \(Resource.displayNoun) \(stored.name).", at: Resource.home)
    }
  }
}
