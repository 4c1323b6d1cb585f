import CLinux
import Glibc
import Units

/// Plans the mounts that give one handler its view of the host's files.
///
/// First, every path that must be shown is copied into a slot. Then covers (mounts that hide a
/// directory) and shown paths are mounted from the outermost to the innermost. That way a bundle
/// can appear inside a hidden directory, and a hidden directory stays hidden inside a writable one.
struct FileView {
  typealias Step = Confinement.Step

  let start: HandlerStart
  let hidden: Set<String>
  /// The user with whose permissions a failed lookup is repeated.
  let lookupUser: HostUser?
  /// The steps that run while the host's files are still visible.
  var first = [Step(action: CARILLON_ISOLATE)]
  var layers: [Step] = []
  /// The steps that run after the layers are mounted but while they are still writable.
  var additions: [Step] = []
  var last: [Step] = []
  /// The directories whose contents are replaced.
  private(set) var covered: [String] = []
  private var shown: [String] = []
  private var slots: Int32 = 0

  /// - Parameter temporary: the directory that a sandbox sees as `/tmp`.
  static func plan(
    for start: HandlerStart, hiding hidden: HiddenPaths, temporary: String?,
    retryingAs user: HostUser? = nil
  ) throws(Kernel.Failure) -> Confinement.Plan {
    var view = FileView(start: start, hidden: hidden.paths, lookupUser: user)
    let own = [start.scratchDirectory] + start.readable
    view.shown = own.map(\.withoutLinks) + start.writable
    let scratch = view.shown[0]
    var writablePaths: [String] = []
    if let sandbox = start.sandbox {
      view.triggerAutomounts(hidden.automounts)
      writablePaths = try view.writablePaths(of: sandbox)
      view.addSandbox(writing: writablePaths, temporary: temporary)
    }
    view.coverClosedDirectories()
    for path in view.hidden.sorted() { view.hide(path) }
    for path in view.shown[1..<own.count] { view.show(path, isWritable: false) }
    for path in start.writable { view.show(path, isWritable: true, refusesLinks: true) }
    view.show(scratch, isWritable: true)
    view.add(start.secretFiles, at: HandlerStart.secretsDirectory(in: scratch))
    if !Kernel.isRoot { view.copySSHSettings(avoiding: hidden.foreignMounts, staging: scratch) }
    for (path, resolved) in zip(own, view.shown) where path != resolved {
      view.repeatMount(at: path)
    }
    if start.sandbox != nil {
      let movable = HiddenPaths.movable(above: view.hidden)
        .filter { writablePaths.contains(where: $0.isWithin) }
      view.pin(movable, behind: hidden.worker)
      view.first.append(Step(action: CARILLON_SEAL_ALL))
    } else if Kernel.isRoot {
      view.share(hidden.sharedMounts)
    } else {
      view.pin(HiddenPaths.movable(above: view.hidden), behind: hidden.worker)
    }
    guard view.slots < CARILLON_MAX_SLOTS else {
      throw Kernel.Failure(
        what: "the job needs more than the maximum of \(CARILLON_MAX_SLOTS) mounts")
    }
    // The sort is stable, so the later of two layers at the same path ends up on top.
    let layers = view.layers.sorted { $0.path.utf8.count < $1.path.utf8.count }
    return Confinement.Plan(
      steps: view.first + layers + view.additions + view.last,
      hidden: Array(view.hidden), shown: view.shown)
  }

  /// Returns the path with symbolic links resolved, if the worker or the handler's user can access
  /// it.
  func resolved(_ path: String) -> String? {
    Kernel.reaching(as: lookupUser) { HostFiles.resolved(path) }.map { $0.isEmpty ? "/" : $0 }
  }

  mutating func newSlot() -> Int32 {
    slots += 1
    return slots
  }

  /// Mounts an empty file system, and returns its slot.
  @discardableResult
  mutating func mount(
    _ type: String = "tmpfs", at path: String, _ options: String, creates: Bool = true,
    isWritable: Bool = false
  ) -> Int32 {
    let slot = newSlot()
    covered.append(path)
    layers.append(
      Step(
        action: CARILLON_MOUNT, path: path, slot: slot, type: type, data: Bytes(options.utf8),
        creates: creates, mayBeAbsent: !creates))
    // If someone removes the directory in the meantime, the mount disappears with it.
    if !isWritable {
      last.append(Step(action: CARILLON_SEAL, path: path, slot: slot, mayFail: !creates))
    }
    return slot
  }

  /// Makes a host file or directory visible. A read-only path is allowed to be missing.
  mutating func show(
    _ path: String, at mountPoint: String? = nil, isWritable: Bool, refusesLinks: Bool = false
  ) {
    var step = Step(
      action: CARILLON_TAKE, path: path, slot: newSlot(), isReadOnly: !isWritable,
      refusesLinks: refusesLinks, mayBeAbsent: !isWritable)
    first.append(step)
    (step.action, step.path, step.creates) = (CARILLON_PUT, mountPoint ?? path, true)
    layers.append(step)
    if isWritable, start.sandbox != nil {
      last.append(Step(action: CARILLON_ALLOW_WRITES, path: path, slot: step.slot))
    }
  }

  mutating func hide(_ path: String) {
    // A path inside a cover is already hidden, unless a directory between the two is shown.
    if let cover = covered.last(where: path.isWithin), hidden.contains(cover),
      !shown.contains(where: { path.isWithin($0) && path != $0 })
    {
      return
    }
    let kind = Kernel.reaching(as: lookupUser) { [Kernel.kind(path)].first { $0 != 0 } }
    switch kind {
    case nil: break
    case S_IFDIR:
      // Without read permission, listing the directory fails instead of showing it as empty.
      mount(at: path, "size=64k,mode=0111", creates: shown.contains { $0.isWithin(path) })
    default: additions.append(Step(action: CARILLON_COVER_FILE, path: path, mayBeAbsent: true))
    }
  }

  /// Covers the directories above the attempt's files that its user cannot enter. This hides
  /// nothing that the user could see, and the cover contains only the path to the attempt's files.
  private mutating func coverClosedDirectories() {
    guard Kernel.isRoot, start.user != nil || start.sandbox != nil else { return }
    let user = start.user ?? HostUser(name: "root", id: 0, group: getegid())
    for folder in Set(shown.flatMap(\.ancestors)).sorted()
    where !hidden.contains(where: folder.isWithin) {
      guard let status = Kernel.status(folder) else { continue }
      let isMember = (user.groups + [user.group]).contains(status.st_gid)
      let right = status.st_uid == user.id ? S_IXUSR : isMember ? S_IXGRP : S_IXOTH
      if status.st_mode & right == 0 { hide(folder) }
    }
  }

  private mutating func add(_ files: [String: Bytes], at directory: String) {
    if files.isEmpty { return }
    mount(at: directory, "mode=0555")
    layers += files.map {
      Step(action: CARILLON_WRITE, path: "\(directory)/\($0.key)", data: $0.value, creates: true)
    }
  }

  /// Mounts a directory again at `path`, because the handler is given a path that contains a
  /// symbolic link, and that link may be hidden.
  private mutating func repeatMount(at path: String) {
    let slot = newSlot()
    additions += [
      Step(action: CARILLON_TAKE, path: path.withoutLinks, slot: slot),
      Step(action: CARILLON_PUT, path: path, slot: slot, creates: true),
    ]
  }

  /// Prevents the handler from renaming these directories. The kernel never renames a directory
  /// that is a mount point, through whichever path. The mounts are made on a copy that a cover
  /// hides, because files cannot be moved across a visible mount point.
  private mutating func pin(_ folders: [String], behind cover: String) {
    guard hidden.contains(cover) else { return }
    var pins: [Step] = []
    for top in folders where !folders.contains(where: { $0 != top && top.isWithin($0) }) {
      let (slot, parent) = (newSlot(), top.parentPath)
      first.append(Step(action: CARILLON_TAKE, path: parent, slot: slot))
      pins.append(Step(action: CARILLON_PUT, path: cover, slot: slot))
      for folder in folders.reversed() where folder.isWithin(top) {
        let rest = String(decoding: folder.utf8.dropFirst(parent.utf8.count), as: UTF8.self)
        pins.append(
          Step(action: CARILLON_MOUNT, path: "\(cover)/\(rest)", type: "tmpfs", mayBeAbsent: true))
      }
    }
    first += pins
  }

  /// Mounts made by a root handler must reach the host, but the covers must not. These mounts
  /// therefore leave their peer groups only while the covers are being created.
  private mutating func share(_ mounts: [String]) {
    let replaced = covered + shown + hidden
    for path in mounts where !replaced.contains(where: path.isWithin) {
      let slot = newSlot()
      first.insert(Step(action: CARILLON_TAKE_PEER, path: path, slot: slot, mayFail: true), at: 0)
      last.append(Step(action: CARILLON_REJOIN, path: path, slot: slot, mayFail: true))
    }
  }
}
