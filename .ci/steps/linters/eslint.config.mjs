import js from '@eslint/js';
import globals from 'globals';

const CONSOLE = '**/src/main/resources/**';

export default [
    js.configs.recommended,
    { files: [`${CONSOLE}/*.js`], languageOptions: { globals: globals.browser } },
    { ignores: [CONSOLE], languageOptions: { globals: globals.node } },
    // Tests in a browser run in Node.js, and send functions to the page.
    { files: ['**/src/test/console/**/*.js'], languageOptions: { globals: globals.browser } },
];
