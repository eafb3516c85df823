<svg hidden>
  <symbol id="i-overview" viewBox="0 0 16 16">
    <rect x="2" y="2" width="12" height="12" rx="2"/>
    <path d="M2 6.5h12M6.5 6.5V14"/>
  </symbol>
  <symbol id="i-stacks" viewBox="0 0 16 16"><path d="M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3"/></symbol>
  <symbol id="i-services" viewBox="0 0 16 16">
    <path d="M8 1.7l5.5 3.1v6.4L8 14.3l-5.5-3.1V4.8zM2.7 5L8 8l5.3-3M8 8v6"/>
  </symbol>
  <symbol id="i-routes" viewBox="0 0 16 16">
    <circle cx="8" cy="8" r="6"/>
    <path d="M2 8h12M8 2c-3.2 3.4-3.2 8.6 0 12 3.2-3.4 3.2-8.6 0-12"/>
  </symbol>
  <symbol id="i-logs" viewBox="0 0 16 16"><path d="M2.5 3.5h11M2.5 6.5h7M2.5 9.5h11M2.5 12.5h5"/></symbol>
  <symbol id="i-volumes" viewBox="0 0 16 16">
    <ellipse cx="8" cy="4" rx="5.2" ry="2"/>
    <path d="M2.8 4v8c0 2.7 10.4 2.7 10.4 0V4M2.8 8c0 2.7 10.4 2.7 10.4 0"/>
  </symbol>
  <symbol id="i-secrets" viewBox="0 0 16 16">
    <rect x="3" y="7" width="10" height="7" rx="1.5"/>
    <path d="M5.2 7V5a2.8 2.8 0 015.6 0v2"/>
  </symbol>
  <symbol id="i-configs" viewBox="0 0 16 16"><path d="M3.5 2h6l3 3v9h-9zM6 8h4M6 11h4"/></symbol>
  <symbol id="i-images" viewBox="0 0 16 16">
    <rect x="2" y="5" width="9" height="9" rx="1.5"/>
    <path d="M5 2h7.5A1.5 1.5 0 0114 3.5V11"/>
  </symbol>
  <symbol id="i-registries" viewBox="0 0 16 16"><path d="M2 3h12v3H2zM3 6v7.5h10V6M6.5 9h3"/></symbol>
  <symbol id="i-nodes" viewBox="0 0 16 16">
    <rect x="2" y="2.5" width="12" height="4.5" rx="1.2"/>
    <rect x="2" y="9" width="12" height="4.5" rx="1.2"/>
    <path d="M4.5 4.75h.5M4.5 11.25h.5"/>
  </symbol>
  <symbol id="i-networks" viewBox="0 0 16 16">
    <circle cx="8" cy="3.5" r="1.7"/>
    <circle cx="3.5" cy="12.5" r="1.7"/>
    <circle cx="12.5" cy="12.5" r="1.7"/>
    <path d="M7.2 5.1l-2.9 5.8M8.8 5.1l2.9 5.8M5.3 12.5h5.4"/>
  </symbol>
  <symbol id="i-health" viewBox="0 0 16 16"><path d="M1.5 8.5h3L6.5 3l3 10 2-4.5h3"/></symbol>
  <symbol id="i-settings" viewBox="0 0 16 16">
    <path d="M2 4.5h6.5M12 4.5h2M2 11.5h2M7.5 11.5H14"/>
    <circle cx="10.2" cy="4.5" r="1.7"/>
    <circle cx="5.8" cy="11.5" r="1.7"/>
  </symbol>
  <symbol id="i-users" viewBox="0 0 16 16">
    <circle cx="8" cy="5.2" r="2.7"/>
    <path d="M2.8 14c.4-5.2 10-5.2 10.4 0"/>
  </symbol>
  <symbol id="i-audit" viewBox="0 0 16 16"><circle cx="8" cy="8" r="6"/><path d="M8 4.5V8l2.3 1.5"/></symbol>
  <symbol id="i-search" viewBox="0 0 16 16"><circle cx="7" cy="7" r="4.5"/><path d="M10.5 10.5L14 14"/></symbol>
  <symbol id="i-menu" viewBox="0 0 16 16"><path d="M2 4h12M2 8h12M2 12h12"/></symbol>
  <symbol id="i-down" viewBox="0 0 16 16"><path d="M4.5 6.5L8 10l3.5-3.5"/></symbol>
  <symbol id="i-out" viewBox="0 0 16 16"><path d="M5 11l6-6M6 4.7h5.3V10"/></symbol>
  <symbol id="i-plus" viewBox="0 0 16 16"><path d="M8 3.5v9M3.5 8h9"/></symbol>
  <symbol id="i-dots" viewBox="0 0 16 16"><path stroke-width="2.2" d="M3.2 8h.01M8 8h.01M12.8 8h.01"/></symbol>
  <symbol id="i-git" viewBox="0 0 16 16">
    <circle cx="4.5" cy="12.5" r="1.7"/>
    <circle cx="11.5" cy="4.5" r="1.7"/>
    <path d="M4.5 2v8.8M11.5 6.2c0 3.5-3 4.5-5.4 5.6"/>
  </symbol>
</svg>
