import Messages
import Units

/// A record with a name and a version. Conforming gives it `ResourceForms` and the page of its list.
protocol EditableResource: WireMessage {
  var name: String { get set }
  var version: UInt64 { get }
  var labels: [Label] { get }
  /// What a deletion does, in a sentence or two.
  var deletion: HTML { get }
  /// What to know before an edit.
  var editing: HTML { get }

  /// Also the words that select its commands in `clusterctl`.
  static var noun: String { get }
  static var home: Link { get }
  static var nameHint: String { get }
  /// - Parameter stored: nil for a new record.
  static func rows(for stored: Self?) -> [FormRow<Self>]

  /// The one that the address names.
  static func find(_ visit: RequestContext) async throws -> Self
  func create(_ visit: RequestContext) async throws
  func update(_ mask: [String], version: UInt64, _ visit: RequestContext) async throws
  func delete(version: UInt64, _ visit: RequestContext) async throws
}

extension EditableResource {
  var link: Link { Self.home / name }

  func editButtons(_ visit: RequestContext) -> [HTML] {
    let visit = visit.over(name: name)
    return [visit.button("Edit…", link / "edit"), visit.button("Delete…", link / "delete")]
  }

  /// - Parameter next: the token of the next page.
  static func listPage(
    _ title: String, tabs: HTML, _ listing: Listing, _ table: Table, next: String, example: String,
    ifEmpty hint: HTML, _ visit: RequestContext
  ) -> Page {
    let new = visit.over(name: nil).button("New \(noun)…", home / "-" / "new", isMain: true)
    return Page(
      title, refresh: 2,
      [
        .heading(.text(title), actions: [new]), tabs,
        listing.box(example: "A part of the name, or \(example)"),
        table.html(ifEmpty: listing.nothing(noun, otherwise: hint)), listing.pager(next),
      ])
  }
}
