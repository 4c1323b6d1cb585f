import Messages
import Units
import YAML

extension FuzzTarget {
  static func yaml() throws -> FuzzTarget {
    let small = utf8(
      "a: &a {b: [1.10, on, ~]}\nc:\n  <<: *a\n  d: |+\n    x\n\n---\n- >-\n  y\n- \"\\u00e9\\n\"\n",
      "type: string\nenum: [1, 'a']\nproperties:\n  ? k\n  : {\"title\": 1}\n")
    return FuzzTarget(
      seeds: [try Fuzz.contents(of: "cluster/examples/git-sync/module.yaml")] + small,
      words: tokens("&a *a <<: --- ... | |2- > ! ? # ' \" [ ] { } , null \\0 \\N %YAML %TAG")
        + ["\n", "\r\n", "\t", "  ", ": ", "- ", "\u{FEFF}", "\u{2028}"]
    ) { input in
      let limits = YAMLNode.Limits(values: 100_000, bytes: 16 << 20)
      _ = try? ManifestSource(request: input, name: "folder")
      do throws(YAMLError) {
        for document in try YAMLNode.documents(in: input, limits: limits) {
          let tree = document.json(as: .any)
          require((try? JSON(parsing: tree.encoded)) == tree, "a document is valid JSON")
          let again = try? YAMLNode.documents(in: Bytes(YAMLText.file(tree).utf8), limits: limits)
          require(again?.first?.json(as: .schema) == tree, "a written document is read unchanged")
        }
        return .accepted("\(input.count)")
      } catch {
        _ = error.position.surroundings(in: input)
        return .refused(error.what)
      }
    }
  }
}
