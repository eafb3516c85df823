version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      # A new Ratis comes alone: RatisVersionTest then asks for a review of the work-arounds.
      libraries:
        update-types: [minor, patch]
        exclude-patterns: ["org.apache.ratis:*"]

  - package-ecosystem: npm
    directory: /integration-tests/src/test/javascript
    schedule:
      interval: monthly
    groups:
      # These are shipped: bundle them again, as the dashboard's VENDOR.md says.
      editor:
        patterns: ["@codemirror/*", "@lezer/*", esbuild]
      tests:
        patterns: ["*"]

  - package-ecosystem: github-actions
    directories: [/, /.github/actions/tools]
    schedule:
      interval: monthly
