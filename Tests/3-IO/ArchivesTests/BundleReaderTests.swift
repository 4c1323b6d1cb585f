import Foundation
import TestKit
import Testing
import Units

@testable import Archives

/// `BundleReader` reads the archives that common tools write, and refuses unsafe or damaged ones.
@Suite struct BundleReaderTests {
  /// Writes an archive with Python's `tarfile` or `zipfile`. Among its files are an executable one,
  /// one with a name of 180 bytes, and one whose name is not ASCII.
  static let writer = """
    # Not at the line's beginning, where it would be read as Swift's.
    if True: import io, sys, tarfile, zipfile
    kind, path = sys.argv[1:]
    files = {"jobs/run.py": (0o755, b"print(1)\\n"), "lib/" + "n" * 176: (0o644, b"long"),
             "lib/gr\\u00fc\\u00dfe.txt": (0o644, b"hello"), "empty": (0o644, b"")}
    if kind == "zip":
        with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as out:
            for name, (mode, data) in files.items():
                info = zipfile.ZipInfo(name)
                info.external_attr = (0o100000 | mode) << 16
                out.writestr(info, data)
    else:
        mode, _, form = kind.partition(" ")
        with tarfile.open(path, mode, format=getattr(tarfile, form)) as out:
            folder = tarfile.TarInfo("lib")
            folder.type, folder.mode = tarfile.DIRTYPE, 0o755
            out.addfile(folder)
            for name, (mode, data) in files.items():
                info = tarfile.TarInfo("./" + name)
                info.size, info.mode = len(data), mode
                out.addfile(info, io.BytesIO(data))
    """

  static func run(_ arguments: [String], in directory: String) throws {
    let process = Foundation.Process()
    process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
    process.arguments = arguments
    process.currentDirectoryURL = URL(fileURLWithPath: directory)
    try process.run()
    process.waitUntilExit()
    try #require(process.terminationStatus == 0, "\(arguments)")
  }

  /// Runs a command in an empty directory and returns the bytes of the file `out` that it writes.
  static func makeArchive(_ arguments: [String]) throws -> Bytes {
    let directory = try TemporaryDirectory()
    try run(arguments, in: directory.path)
    return Bytes(try Data(contentsOf: URL(fileURLWithPath: directory.path + "/out")))
  }

  struct FileContents: Equatable {
    var isExecutable: Bool
    var text: String
  }

  static func files(_ bytes: Bytes) throws -> [String: FileContents] {
    try BundleReader.read(bytes) { reader in
      var files: [String: FileContents] = [:]
      while let entry = try reader.next() {
        if entry.isDirectory { continue }
        var data: Bytes = []
        while case let piece = try reader.piece(), !piece.isEmpty { data += piece }
        files[entry.path] = FileContents(
          isExecutable: entry.isExecutable, text: String(decoding: data, as: UTF8.self))
      }
      return files
    }
  }

  @Test(
    arguments: [
      "w PAX_FORMAT", "w GNU_FORMAT", "w:gz PAX_FORMAT", "w:bz2 GNU_FORMAT", "w:xz PAX_FORMAT",
      "zip",
    ])
  func readsArchivesOfPython(_ kind: String) throws {
    let files = try BundleReaderTests.files(
      try BundleReaderTests.makeArchive(["python3", "-c", BundleReaderTests.writer, kind, "out"]))
    #expect(
      files == [
        "jobs/run.py": FileContents(isExecutable: true, text: "print(1)\n"),
        "lib/" + String(repeating: "n", count: 176): FileContents(
          isExecutable: false, text: "long"),
        "lib/grüße.txt": FileContents(isExecutable: false, text: "hello"),
        "empty": FileContents(isExecutable: false, text: ""),
      ])
  }

  static let tree = """
    mkdir -p in/jobs in/$(printf %0120d 1); echo hi > in/jobs/run.sh; chmod +x in/jobs/run.sh
    echo deep > in/$(printf %0120d 1)/$(printf %0110d 2); cd in

    """

  @Test(
    arguments: [
      "tar -cf ../out .", "tar --format=gnu -czf ../out *", "tar --format=posix -cf ../out .",
      "git init -q . && git add . && git -c user.name=a -c user.email=a@a commit -qm a "
        + "&& git archive -o ../out --format=tar HEAD",
      "git init -q . && git add . && git -c user.name=a -c user.email=a@a commit -qm a "
        + "&& git archive -o ../out --format=zip HEAD",
    ])
  func readsArchivesOfTarAndGit(_ command: String) throws {
    let files = try BundleReaderTests.files(
      try BundleReaderTests.makeArchive(["sh", "-c", BundleReaderTests.tree + command]))
    let long =
      String(repeating: "0", count: 119) + "1/" + String(repeating: "0", count: 109) + "2"
    #expect(
      files == [
        "jobs/run.sh": FileContents(isExecutable: true, text: "hi\n"),
        long: FileContents(isExecutable: false, text: "deep\n"),
      ])
  }

  /// A command that writes an archive, and a part of the error that refuses the archive.
  @Test(
    arguments: [
      ("ln -s /etc/passwd link; tar -cf out link", "'link' is a link"),
      ("echo a > a; ln a b; tar -cf out a b", "'b' is a link"),
      ("mkfifo pipe; tar -cf out pipe", "'pipe' is not a regular file or a directory"),
      ("mkdir d; echo a > a; cd d; tar -Pcf ../out ../a", "'../a' points outside"),
      ("echo a > a; tar -Pcf out $PWD/a", "points outside"),
      ("echo a > a; tar -cf b a; gzip -c b | gzip -c > out", "more than once"),
      ("echo hello > out", "not a tar or zip archive"),
      ("printf '' > out", "not a tar or zip archive"),
      (
        "mkdir a; echo b > a/b; tar -cf out a/b; rm -r a; echo a > a; tar -rf out a",
        "both a file and a directory"
      ),
      ("printf x > $(printf 'gr\\374n'); tar -cf out gr*", "is not valid UTF-8"),
      ("head -c 100000 /dev/urandom > a; tar -cf b a; head -c 50000 b > out", "'a' is corrupt"),
    ])
  func errorNamesWhatIsRefused(_ command: String, _ sentence: String) throws {
    let bytes = try BundleReaderTests.makeArchive(["sh", "-c", command])
    let failure = #expect(throws: BundleReader.Failure.self) { try BundleReader.check(bytes) }
    #expect(failure?.description.contains(sentence) ?? false, "\(failure?.description ?? "")")
  }

  @Test func limitsTheUnpackedSize() throws {
    let bomb = try BundleReaderTests.makeArchive(
      ["sh", "-c", "truncate -s 300M zeros; echo a > a; tar -czf out a zeros"])
    #expect(bomb.count < 1 << 20)
    let failure = #expect(throws: BundleReader.Failure.self) { try BundleReader.check(bomb) }
    #expect(failure?.description == "the unpacked size exceeds the limit of 256 MiB at 'zeros'")
    let streamed = try BundleReaderTests.makeArchive(
      ["sh", "-c", "truncate -s 3000000 a; python3 -m zipfile -c out a"])
    var limits = BundleReader.Limits()
    limits.bytes = .mebibytes(1)
    #expect(throws: BundleReader.Failure.self) {
      try BundleReader.check(streamed, limits: limits)
    }
    limits = BundleReader.Limits()
    limits.entries = 3
    let many = try BundleReaderTests.makeArchive(["sh", "-c", "touch a b c d; tar -cf out a b c d"])
    #expect(throws: BundleReader.Failure.self) { try BundleReader.check(many, limits: limits) }
  }

  @Test func lastEntryOfANameWins() throws {
    let bytes = try BundleReaderTests.makeArchive(
      ["sh", "-c", "echo old > a; tar -cf out a; echo new > a; tar -rf out a"])
    #expect(
      try BundleReaderTests.files(bytes) == ["a": FileContents(isExecutable: false, text: "new\n")])
  }

  /// Damaged and truncated archives must neither trap nor hang. Whether they are refused does not
  /// matter.
  @Test func damagedArchivesNeitherTrapNorHang() throws {
    for command in [
      "tar -czf out a b", "tar --format=posix -cf out a b", "python3 -m zipfile -c out a b",
    ] {
      let whole = try BundleReaderTests.makeArchive(
        ["sh", "-c", "echo aaaa > a; echo bbbb > b; " + command])
      for index in stride(from: 0, to: min(whole.count, 4_096), by: 3) {
        var bytes = whole
        bytes[index] ^= 0x55
        try? BundleReader.check(bytes)
        try? BundleReader.check(Bytes(whole.prefix(index)))
      }
    }
  }
}
