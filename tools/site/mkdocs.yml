# Zensical's configuration. build.py adds the navigation, which it reads from docs/README.md.
site_name: Carillon manual
theme:
  font: false
  logo: assets/carillon.svg
  favicon: assets/carillon.svg
  features: [navigation.tabs, navigation.sections, navigation.footer, content.code.copy, search.highlight]
  palette:
    - { media: "(prefers-color-scheme: light)", scheme: default }
    - { media: "(prefers-color-scheme: dark)", scheme: slate }
extra_css: [assets/site.css]
extra_javascript: [assets/site.js]
plugins: [search, offline]
extra:
  # Without a script of this name, the offline plugin loads one from the internet.
  polyfills: [assets/iframe-worker.js]
markdown_extensions:
  - tables
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      # The anchors must be those that GitHub gives the same headings.
      slugify: !!python/object/apply:pymdownx.slugs.slugify { kwds: { case: lower } }
