<dialog id="keys" aria-labelledby="keys-h" data-keep>
  <h2 id="keys-h">Keys</h2>
  <dl class="diff">
    <dt><kbd>Ctrl K</kbd></dt>
    <dd>search everything</dd>
    <dt><kbd>/</kbd></dt>
    <dd>filter this page</dd>
    <dt><kbd>g</kbd> and</dt>
    <dd>
      <kbd>o</kbd> overview, <kbd>s</kbd> services, <kbd>n</kbd> nodes, <kbd>t</kbd> stacks, <kbd>l</kbd> logs,
      <kbd>r</kbd> routes, <kbd>v</kbd> volumes, <kbd>h</kbd> health
    </dd>
    <dt><kbd>j</kbd> <kbd>k</kbd></dt>
    <dd>next row, previous row</dd>
    <dt><kbd>Esc</kbd></dt>
    <dd>close</dd>
  </dl>
  <label class="check"><input type="checkbox" id="single" checked> Keys without Ctrl or Alt</label>
  <div class="actions"><button type="button" data-close autofocus>Close <kbd>Esc</kbd></button></div>
</dialog>
