import Messages

/// A resource with a name and a version. A conforming type gets `ResourceForms` and a list page.
protocol EditableResource: WireMessage {
  var name: String { get set }
  var version: UInt64 { get }
  var labels: [Label] { get }
  /// One or two sentences that explain the effect of deleting the resource.
  var deletion: HTML { get }
  /// The note that appears at the top of the edit form.
  var editing: HTML { get }

  /// The words that select the resource's commands in `clusterctl`.
  static var noun: String { get }
  /// The name of the resource type on pages. It defaults to `noun`.
  static var displayNoun: String { get }
  static var home: Link { get }
  static var nameHint: String { get }
  /// The role that creates, edits and deletes the resource. It defaults to operator.
  static var editorRole: Access.Role { get }
  /// The paths of the rows that only admins see.
  static var adminPaths: [String] { get }
  /// - Parameter stored: the resource that is being edited, or nil for a new one.
  static func rows(for stored: Self?) -> [FormRow<Self>]

  /// Reads the resource that the URL names.
  static func find(_ context: RequestContext) async throws -> Self
  func create(_ context: RequestContext) async throws
  func update(_ mask: [String], version: UInt64, _ context: RequestContext) async throws
  func delete(version: UInt64, _ context: RequestContext) async throws
}

extension EditableResource {
  static var displayNoun: String { noun }
  static var editorRole: Access.Role { .operator }
  static var adminPaths: [String] { [] }

  static func visibleRows(for stored: Self?, _ context: RequestContext) -> [FormRow<Self>] {
    rows(for: stored).filter { !adminPaths.contains($0.path) || context.may(.admin) }
  }

  var link: Link { Self.home / name }

  /// Returns the heading of the resource's page, which adds Edit to `actions` and Delete to `menu`.
  func heading(
    _ kind: String, about: String, actions: [HTML] = [], menu: [HTML] = [], isEditMain: Bool = true,
    _ context: RequestContext
  ) -> HTML {
    let own = context.over(name: name)
    let edit = own.button("Edit…", link / "edit", for: Self.editorRole, isMain: isEditMain)
    return .heading(
      "\(HTML.link(kind, Self.home)) \(name)", about: .excerpt(about, bytes: 4_000),
      actions: isEditMain ? [edit] + actions : actions + [edit],
      menu: menu + [own.button("Delete…", link / "delete", for: Self.editorRole)])
  }

  /// - Parameter next: the token of the next page.
  static func listPage(
    _ title: String, tabs: HTML, _ listing: Listing, _ table: Table, next: String, example: String,
    ifEmpty hint: HTML, _ context: RequestContext
  ) -> Page {
    let new = context.over(name: nil).button(
      "New \(displayNoun)…", home / "-" / "new", for: editorRole, isMain: true)
    return Page(
      title, refresh: 2,
      [
        .heading(.text(title), actions: [new]), tabs,
        listing.box(example: "Search by name, or filter: \(example)"),
        table.html(ifEmpty: listing.nothing(displayNoun, otherwise: hint)), listing.pager(next),
      ])
  }
}
