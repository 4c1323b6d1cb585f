import HTTPTypes
import Messages

/// The content of a page, which is shown inside the shared header and footer.
struct Page: Sendable {
  /// The refresh interval in seconds for a page whose search reads thousands of records.
  static let slowRefresh = 10

  var title: String
  var content: HTML
  /// The refresh interval in seconds. 0 turns off refreshing of the content.
  var refresh = 1
  var status = HTTPResponse.Status.ok

  init(_ title: String, refresh: Int = 1, _ parts: [HTML]) {
    self.title = title
    self.refresh = refresh
    content = HTML(parts)
  }

  init(_ failure: Failure, _ status: HTTPResponse.Status, more: HTML = "") {
    let title =
      switch failure.code {
      case .notFound: "Not found"
      case .permissionDenied: "Permission denied"
      case .unavailable, .deadlineExceeded: "No response"
      default: "Request failed"
      }
    let moved = failure.entry("renamed_to").map { HTML.link("Open \($0)", .job($0)) }
    let callout = HTML.callout(.failed, .failure(failure), actions: moved ?? "")
    self.init(title, refresh: 0, [.heading(.text(title)), callout, more])
    self.status = status
  }
}

extension Page {
  private static let places: [(name: String, target: Link)] = [
    ("Overview", .overview), ("Jobs", .jobs), ("Executions", .executions),
    ("Schedules", .schedules), ("Events", .events), ("Queues", .queues), ("Workers", .workers),
    ("Modules", .modules), ("Notifications", .notifications), ("Cluster", .cluster),
  ]

  var main: HTML {
    #"<main id="main" tabindex="-1" data-title="\#(title)" data-refresh="\#(refresh)">\#(content)</main>"#
  }

  func document(for context: RequestContext, strip: HTML, modules: HTML, notice: HTML) -> HTML {
    var top = Link(segments: Array(context.here.segments.prefix(1)))
    if [.pools, .holds].contains(top) { top = .queues }
    if [.incidents, .silences].contains(top) { top = .notifications }
    if top == .hosts { top = .workers }
    if top == .calendars { top = .schedules }
    let current = [.eventTypes, .consumers].contains(top) ? Link.events : top
    var places = context.isOnlyRunner ? [] : Page.places
    if context.showsTeams { places.insert(("Teams", Link.teams), at: max(0, places.count - 1)) }
    if context.isRunner { places.append(("Run a job", SelfService.address)) }
    let links = places.map { section -> HTML in
      let mark: HTML = section.target == current ? #" aria-current="page""# : ""
      return #"<a href="\#(section.target)"\#(mark)>\#(section.name)</a>"#
    }
    return frame(
      """
      <header><a class="skip" href="#main">Skip to content</a><div \
      class="bar">\(Page.brand)<nav aria-label="Pages">\(links)</nav><form role="search" \
      action="\(Link("search"))"><input id="search" name="q" type="search" aria-label="Search" \
      placeholder="Search  /"></form>\(Page.menu(context))</div><div class="context">\(strip)<span \
      class="scriptless small muted">Times are in UTC</span>\(modules)</div><div \
      class="floating"><div id="connection" role="alert"></div><div id="held" \
      hidden><span></span><button>Update</button></div></div><div id="notice" \
      role="status">\(notice)</div></header>\(main)\(Page.footer)
      """)
  }

  /// The document for a user who is not signed in. It reveals nothing about the cluster.
  var bareDocument: HTML {
    frame(#"<header><div class="bar">\#(Page.brand)</div></header>\#(main)"#)
  }

  /// The document for a request with an unknown host name, which could not load the styles either.
  var plainDocument: HTML {
    """
    <!doctype html><html lang="en"><meta charset="utf-8"><title>\(title) · Carillon</title>\
    <link rel="icon" href="data:,">\(main)</html>
    """
  }

  private func frame(_ body: HTML) -> HTML {
    """
    <!doctype html><html lang="en"><head><meta charset="utf-8"><meta name="viewport" \
    content="width=device-width,initial-scale=1"><title>\(title) · Carillon</title><script \
    src="\(Assets.link("theme.js"))"></script><link rel="stylesheet" \
    href="\(Assets.link("console.css"))"><link rel="icon" \
    href="\(Assets.link("icon.svg"))"><script type="module" \
    src="\(Assets.link("main.js"))"></script>\(Page.imports)</head><body>\(Badge.shapes)\(body)</body></html>
    """
  }

  /// Preloads the modules that `main.js` imports, so that the browser fetches them in parallel.
  private static let imports = "base dom header hold keys live menus ticks time"
    .split(separator: " ")
    .map { #"<link rel="modulepreload" href="\#(Assets.link($0 + ".js"))">"# as HTML }

  /// Returns the header's menu, which has the name of the user who is signed in.
  private static func menu(_ context: RequestContext) -> HTML {
    let user = context.identity
    let name = user.displayName.isEmpty ? user.principal : user.displayName
    let signOut: HTML =
      #"<form method="post" action="\#(Link("sign-out"))"><button>Sign out</button></form>"#
    return """
      <details class="menu" id="page-menu"><summary><span>\(user.accessEnabled ? name : "Menu")</span>\
      </summary><div><label class="scripted">Time zone <select id="page-zone" \
      autocomplete="off"></select></label><label class="scripted">Theme <select id="page-theme" \
      autocomplete="off"><option value="system">System</option><option value="light">Light</option>\
      <option value="dark">Dark</option></select></label><button class="scripted" \
      popovertarget="keys">Shortcuts and preferences</button><a \
      href="\(Manual.page(about: context.here))" target="_blank">Manual</a>\
      \(if: user.accessEnabled, signOut)</div></details>
      """
  }

  private static let brand: HTML = """
    <a class="brand" href="\(Link.overview)"><img src="\(Assets.link("icon.svg"))" alt="" \
    width="20" height="20"><span>Carillon</span></a>
    """

  private static let footer: HTML = """
    <footer><div id="keys" popover><h2>Keyboard shortcuts</h2><dl \
    class="facts"><div><dt><kbd>/</kbd></dt><dd>Search</dd></div><div><dt><kbd>f</kbd></dt><dd>Filter \
    this list</dd></div><div><dt><kbd>j</kbd> <kbd>k</kbd></dt><dd>Next or previous \
    row</dd></div><div><dt><kbd>g</kbd>, then a letter</dt><dd>Go to <b>o</b>verview, \
    <b>j</b>obs, e<b>x</b>ecutions, <b>s</b>chedules, <b>e</b>vents, <b>q</b>ueues, \
    <b>w</b>orkers, <b>m</b>odules, <b>c</b>luster</dd></div><div><dt><kbd>?</kbd></dt><dd>Show \
    this help</dd></div></dl><h2>Preferences for this browser</h2><label><input type="checkbox" \
    data-setting="nokeys"> Disable keyboard shortcuts</label><label><input type="checkbox" \
    data-setting="compact"> Compact rows</label><label><input type="checkbox" \
    data-setting="nochecklist"> Hide the setup checklist</label><label><input type="checkbox" \
    data-setting="still"> Disable auto-refresh</label></div><div id="announcer" class="unseen" \
    aria-live="polite"></div></footer>
    """
}
