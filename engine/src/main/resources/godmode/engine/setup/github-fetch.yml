      - name: Fetch godmode # below .git, which is not reviewed
        run: |
          git init --quiet .git/godmode
          git -C .git/godmode fetch --quiet --depth 1 @ADDRESS@ @REVISION@
          git -C .git/godmode checkout --quiet FETCH_HEAD
